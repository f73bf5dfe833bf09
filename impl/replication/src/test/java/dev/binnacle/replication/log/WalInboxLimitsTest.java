package dev.binnacle.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.runtime.WakeupSignal;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WalInboxLimitsTest {
    private final WakeupSignal signal = new WakeupSignal();
    private final WalInbox inbox = new WalInbox(2 << 10, signal);

    private boolean addWrite(long id, int payloadBytes) {
        Entry entry = new Entry(id, 1, EntryKind.COMMAND, new byte[payloadBytes]);
        return inbox.addWrite(new Output.Persist(id, null, List.of(entry)));
    }

    /** A write has a header of 40 bytes, and 32 for each entry. */
    @Test
    void a_write_of_an_eighth_of_the_ring_is_the_largest_that_goes_through_it() {
        assertThat(addWrite(1, 256 - 72)).isTrue();
        assertThat(addWrite(2, 256 - 71)).isFalse();
    }

    @Test
    void one_call_handles_no_more_than_it_is_asked_for() {
        LongStream.rangeClosed(1, 4).forEach(id -> addWrite(id, 1));
        IntStream.range(0, 3).forEach(i -> inbox.addTask(() -> {}));

        assertThat(Stream.generate(() -> inbox.drain(write -> {}, 3)).limit(4)).containsExactly(3, 3, 1, 0);
    }

    @Test
    void a_write_and_a_task_wake_the_thread_of_the_log() {
        signal.prepareToPark();
        addWrite(1, 1);
        assertThat(signal.isParked()).isFalse();

        signal.prepareToPark();
        inbox.addTask(() -> {});
        assertThat(signal.isParked()).isFalse();
    }
}
