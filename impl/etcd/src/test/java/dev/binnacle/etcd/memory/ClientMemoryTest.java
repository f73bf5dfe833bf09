package dev.binnacle.etcd.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientMemoryTest {
    private static final int MIB = 1 << 20;

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private long nowNs;
    private final ClientMemory memory =
            new ClientMemory(Share.RESPONSES, () -> 8 * MIB, MIB, () -> 3 * MIB, loop.eventLoop(), () -> nowNs);
    private final List<String> events = new ArrayList<>();

    private Reservation call(String name, long sizeBytes) {
        loop.freezeTime();
        Reservation call =
                memory.newReservation(new ClientConnection(), Runnable::run, () -> events.add(name + " ends"));
        assertThat(call.tryAdd(sizeBytes)).isTrue();
        return call;
    }

    private void advance(Duration duration) {
        nowNs += duration.toNanos();
        loop.advanceTimeBy(duration.toNanos(), TimeUnit.NANOSECONDS);
        loop.runPendingTasks();
    }

    @Test
    void one_call_may_exceed_the_share_and_small_ones_go_on_beside_it() {
        Reservation large = call("large", 13 * MIB);
        Reservation small = call("small", MIB / ClientMemory.RESERVE_FRACTION);

        assertThat(small.tryAdd(1)).isFalse();
        large.release();
        assertThat(small.tryAdd(1)).isTrue();
        small.release();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_thousand_demanding_connections_leave_some_of_the_reserve_to_a_modest_one() {
        IntStream.range(0, 1_000).forEach(number -> call("demanding", 0).tryAdd(20_000));

        assertThat(memory.usedBytes()).isBetween(8L * MIB, 9L * MIB);
        assertThat(call("modest", 0).tryAdd(10_000)).isTrue();
    }

    @Test
    void only_a_stalled_client_ends_and_only_when_its_memory_is_needed() {
        Reservation reading = call("reading", 2 * MIB);
        reading.setWaitingForClient(true);
        call("waiting for the member", 2 * MIB);
        call("stalled", 2 * MIB).setWaitingForClient(true);
        advance(ClientMemory.STALL);
        reading.setWaitingForClient(true);
        assertThat(events).isEmpty();

        assertThat(call("refused", 0).tryAdd(3 * MIB)).isFalse();
        advance(Duration.ofMillis(ClientMemory.CHECK_INTERVAL_MS));

        assertThat(events).containsExactly("stalled ends");
        assertThat(memory.usedBytes()).as("until its buffers are free").isEqualTo(6 * MIB);
    }

    @Test
    void waiting_connections_take_turns() {
        Reservation holder = call("holder", 8 * MIB);
        ClientConnection busy = new ClientConnection();
        IntStream.range(0, 5)
                .forEach(number -> memory.newReservation(busy).await(4 * MIB, has -> events.add("busy " + has)));
        call("other", 0).await(4 * MIB, has -> events.add("other " + has));

        holder.release();

        assertThat(events).containsExactly("busy true", "other true");
    }

    @Test
    void a_small_call_does_not_wait_for_the_large_ones_of_its_connection() {
        Reservation holder = call("holder", 8 * MIB);
        ClientConnection busy = new ClientConnection();
        IntStream.range(0, 5).forEach(_ -> memory.newReservation(busy).await(3 * MIB, _ -> events.add("large")));
        memory.newReservation(busy).await(MIB / 8, _ -> events.add("small"));

        holder.release();

        assertThat(events).containsExactly("large", "small");
    }

    @Test
    void a_connection_leaves_as_much_as_it_holds() {
        ClientConnection greedy = new ClientConnection();
        IntStream.range(0, 8).forEach(_ -> memory.newReservation(greedy).await(MIB, _ -> events.add("greedy")));

        call("other", 0).await(4 * MIB, _ -> events.add("other"));

        assertThat(events).containsExactly("greedy", "greedy", "greedy", "greedy", "other");
    }

    @Test
    void after_a_second_smaller_calls_leave_the_freed_room_to_a_large_one() {
        List<Reservation> small =
                Stream.generate(() -> call("small", MIB)).limit(8).toList();
        call("large", 0).await(2 * MIB, _ -> events.add("large"));
        advance(ClientMemory.PATIENCE.plusMillis(1));

        small.get(0).release();
        assertThat(call("newcomer", 0).tryAdd(MIB)).isFalse();
        small.get(1).release();

        assertThat(events).containsExactly("large");
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8, 12})
    void a_large_write_gets_its_turn_beside_a_steady_flow_of_smaller_ones(int sizeMib) {
        loop.freezeTime();
        ClientMemory writes =
                new ClientMemory(Share.WRITES, () -> 8 * MIB, MIB, () -> 0, loop.eventLoop(), () -> nowNs);
        Deque<Reservation> running = new ArrayDeque<>();
        Runnable startSmaller = () -> {
            Reservation smaller = writes.newReservation(new ClientConnection());
            if (smaller.tryAdd(MIB)) {
                running.add(smaller);
            }
        };
        IntStream.range(0, 4).forEach(_ -> startSmaller.run());
        writes.newReservation(new ClientConnection()).await((long) sizeMib * MIB, has -> events.add("large " + has));
        advance(ClientMemory.PATIENCE.plusMillis(1));

        for (int step = 0; step < 4; step++) {
            running.remove().release();
            startSmaller.run();
        }

        assertThat(events).containsExactly("large true");
    }

    @Test
    void overdue_writes_of_one_connection_let_another_one_have_its_turn() {
        loop.freezeTime();
        ClientMemory writes =
                new ClientMemory(Share.WRITES, () -> 8 * MIB, MIB, () -> 0, loop.eventLoop(), () -> nowNs);
        ClientConnection busy = new ClientConnection();
        List<Reservation> large =
                Stream.generate(() -> writes.newReservation(busy)).limit(3).toList();
        large.forEach(write -> write.await(12 * MIB, _ -> events.add("large")));
        writes.newReservation(new ClientConnection()).await(2 * MIB, _ -> events.add("other"));

        for (Reservation write : large.subList(0, 2)) {
            advance(ClientMemory.PATIENCE.plusMillis(1));
            write.close();
        }

        assertThat(events).containsExactly("large", "large", "other");
    }

    @Test
    void a_wait_has_no_end_but_that_of_its_call() {
        call("holder", 8 * MIB);
        Reservation waiting = call("waiting", 0);
        waiting.await(MIB, has -> events.add("waiting " + has));
        advance(Duration.ofHours(1));
        assertThat(events).isEmpty();

        waiting.close();

        assertThat(events).containsExactly("waiting false");
        assertThat(memory.hasWaiters()).isFalse();
    }

    @Test
    void memory_that_is_in_use_may_exceed_the_share_by_a_half_if_the_heap_can_spare_it() {
        call("holder", 8 * MIB);

        assertThat(call("more than is spare", 0).tryAddUsed(4 * MIB)).isFalse();
        assertThat(call("spare", 0).tryAddUsed(3 * MIB)).isTrue();
        assertThat(call("more than a half", 0).tryAddUsed(2 * MIB)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "100, false", "100, true"})
    void waiting_calls_take_only_what_the_index_and_the_other_shares_leave(int indexPercent, boolean waitFirst) {
        long heapBytes = 256L * MIB;
        long indexBytes = Share.indexBytesMax(heapBytes) * indexPercent / 100;
        MemoryAccount account = new MemoryAccount(heapBytes, () -> indexBytes, loop.eventLoop(), () -> nowNs);
        List<Share> shares =
                List.of(Share.CALLS, Share.REQUESTS, Share.WRITES, Share.RESPONSES, Share.EVENTS, Share.WAITING);
        long usedBytes = 0;

        for (Share share : waitFirst ? shares.reversed() : shares) {
            while (account.of(share).newReservation(new ClientConnection()).tryAdd(MIB / 4)) {
                usedBytes += MIB / 4;
            }
        }

        assertThat(indexBytes + usedBytes + Share.WATCHES.sizeBytes(heapBytes, 0) / 2)
                .isLessThan(heapBytes * 15 / 16);
    }

    @Test
    void a_large_heap_lets_more_requests_wait_but_puts_no_more_writes_before_those_of_other_clients() {
        assertThat(Share.REQUESTS.sizeBytes(16_384L * MIB, 0)).isEqualTo(64 * Share.REQUESTS.sizeBytes(256L * MIB, 0));
        assertThat(Share.WRITES.sizeBytes(16_384L * MIB, 0)).isEqualTo(Share.WRITES.sizeBytes(256L * MIB, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {96, 256, 1024, 16_384})
    void the_shares_and_an_index_of_any_size_fit_into_the_heap_together(int heapMib) {
        long heapBytes = (long) heapMib * MIB;
        for (int percent = 0; percent <= 125; percent++) {
            long indexBytes = Share.indexBytesMax(heapBytes) * percent / 100;
            long sharesBytes = Stream.of(Share.values())
                    .filter(Share::yieldsToIndex)
                    .mapToLong(share -> share.sizeBytes(heapBytes, indexBytes) + share.reserveBytes(heapBytes))
                    .sum();

            long unborrowedBytes = Share.WATCHES.sizeBytes(heapBytes, 0) / 2 + Share.WATCHES.reserveBytes(heapBytes);
            assertThat(indexBytes + sharesBytes + unborrowedBytes).isLessThan(heapBytes * 15 / 16);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {96L << 20, 1L << 30, 16L << 30})
    void watches_can_fill_their_whole_share_beside_any_index_within_its_limit(long heapBytes) {
        long borrowedBytes = Share.borrowedBytes(heapBytes, Share.WATCHES.sizeBytes(heapBytes, 0));
        for (int percent = 0; percent <= 100; percent++) {
            long indexBytes = Share.indexBytesMax(heapBytes) * percent / 100;
            long sharesBytes = Stream.of(Share.values())
                    .filter(share -> share != Share.PARTS && share != Share.WAITING)
                    .mapToLong(share ->
                            share.sizeBytes(heapBytes, indexBytes + borrowedBytes) + share.reserveBytes(heapBytes))
                    .sum();

            assertThat(indexBytes + sharesBytes).isLessThan(heapBytes * 15 / 16);
        }
    }
}
