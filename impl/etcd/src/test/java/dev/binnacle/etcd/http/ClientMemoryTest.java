package dev.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientMemoryTest {
    private static final int MIB = 1 << 20;

    private long nowNs;
    private final ClientMemory memory = new ClientMemory(8 * MIB, () -> nowNs);
    private final List<String> ended = new ArrayList<>();

    private ClientMemory.Reservation call(String name) {
        return memory.newReservation(new AtomicLong(), Runnable::run, () -> ended.add(name));
    }

    @Test
    void one_call_may_exceed_the_limit_and_small_ones_go_on_beside_it() {
        var large = call("large");
        var small = call("small");

        assertThat(large.tryAdd(7 * MIB) && large.tryAdd(6 * MIB)).isTrue();
        assertThat(small.tryAdd(ClientMemory.CONNECTION_BYTES)).isTrue();
        assertThat(small.tryAdd(1)).isFalse();
        large.release();
        assertThat(small.tryAdd(1)).isTrue();
    }

    @Test
    void small_calls_of_many_connections_have_a_limit_too() {
        long acceptedCount = IntStream.range(0, 10_000)
                .filter(connection -> call("small").tryAdd(ClientMemory.CONNECTION_BYTES))
                .count();

        assertThat(acceptedCount * ClientMemory.CONNECTION_BYTES).isEqualTo(8 * MIB + ClientMemory.EXCESS_BYTES_MAX);
    }

    @Test
    void a_call_without_progress_ends_only_when_another_needs_its_memory() {
        var reading = call("reading");
        reading.tryAdd(3 * MIB);
        call("suspended").tryAdd(3 * MIB);
        nowNs += ClientMemory.HOLD_NS_MAX;
        reading.renew();

        assertThat(call("fits").tryAdd(MIB)).isTrue();
        assertThat(ended).isEmpty();
        assertThat(call("refused").tryAdd(3 * MIB)).isFalse();
        assertThat(ended).containsExactly("suspended");
        assertThat(call("repeated").tryAdd(3 * MIB)).isTrue();
    }
}
