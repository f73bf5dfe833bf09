package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** When {@link WatchMemory} wakes the streams that it has refused, and which streams it ends for them. */
class WatchMemoryWaitingTest {
    private final Queue<Runnable> sweeps = new ArrayDeque<>();
    private final WatchMemory memory = new WatchMemory(100, sweeps::add);
    private final List<String> calls = new ArrayList<>();

    private WatchMemory.StreamMemory open(String name) {
        return memory.open(() -> calls.add(name + " may try again"), () -> calls.add(name + " ends"));
    }

    private WatchMemory.StreamMemory holding(String name, long sizeBytes, boolean isStalled) {
        WatchMemory.StreamMemory stream = open(name);
        assertThat(stream.reserve(sizeBytes)).isTrue();
        stream.setStalled(isStalled);
        return stream;
    }

    /** Returns the calls of the second sweep. */
    private List<String> waitForTwoSweeps(Runnable between) {
        WatchMemory.StreamMemory waiting = open("w");
        assertThat(waiting.reserve(100)).isFalse();
        sweeps.remove().run();
        between.run();
        assertThat(waiting.reserve(100)).isFalse();
        calls.clear();
        sweeps.remove().run();
        return calls;
    }

    @Test
    void the_limit_can_be_reached_and_a_single_response_may_exceed_it() {
        WatchMemory.StreamMemory stream = holding("a", 101, false);
        stream.release(41);

        assertThat(stream.reserve(41)).isFalse();
        assertThat(stream.reserve(40)).isTrue();
        assertThat(memory.heldBytes()).isEqualTo(100);
    }

    @Test
    void waiting_streams_wake_once_in_their_order_when_half_of_the_memory_is_free() {
        WatchMemory.StreamMemory holder = holding("a", 100, false);
        WatchMemory.StreamMemory first = open("b");
        assertThat(open("c").reserve(1)).isFalse();
        assertThat(first.reserve(1)).isFalse();
        assertThat(sweeps).hasSize(1);

        holder.release(49);
        assertThat(calls).isEmpty();
        holder.release(1);
        assertThat(calls).containsExactly("b may try again", "c may try again");
        holder.release(50);

        assertThat(calls).hasSize(2);
    }

    @Test
    void a_closed_stream_wakes_the_others_and_not_itself() {
        WatchMemory.StreamMemory holder = holding("a", 100, false);
        assertThat(holder.reserve(1)).isFalse();
        assertThat(open("b").reserve(1)).isFalse();

        holder.close();

        assertThat(calls).containsExactly("b may try again");
    }

    @Test
    void no_more_streams_end_than_free_half_of_the_memory() {
        holding("a", 50, true);
        holding("b", 50, true);

        assertThat(waitForTwoSweeps(() -> {})).containsExactly("a ends", "w may try again");
    }

    @Test
    void the_stream_whose_client_has_not_read_for_longest_ends_first() {
        WatchMemory.StreamMemory older = holding("a", 31, true);
        holding("b", 30, true);
        holding("c", 39, false);
        older.release(1);

        assertThat(waitForTwoSweeps(() -> {})).containsExactly("b ends", "a ends", "w may try again");
    }

    @Test
    void a_client_that_has_read_since_the_last_sweep_stays() {
        WatchMemory.StreamMemory slow = holding("a", 100, true);

        assertThat(waitForTwoSweeps(() -> slow.release(1))).containsExactly("w may try again");
    }
}
