package dev.binnacle.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.seeds.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WalInboxTest {
    private static final int RING_BYTES = 2 << 10;

    private final Random random = new Random(Seeds.of(1));
    private final List<String> handled = new ArrayList<>();
    private final WalInbox inbox = new WalInbox(RING_BYTES, new WakeupSignal());

    private int drain(int countMax) {
        return inbox.drain(
                write -> handled.add(describe(new Output.Persist(
                        write.persistId(), write.hardState(), write.entries().toList()))),
                countMax);
    }

    private static String describe(Output.Persist write) {
        return write.persistId() + " " + write.hardState()
                + write.entries().stream()
                        .map(entry ->
                                List.of(entry.index(), entry.term(), entry.kind(), Arrays.hashCode(entry.payload())))
                        .toList();
    }

    private Output.Persist randomWrite(long id) {
        List<Entry> entries = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            byte[] payload = new byte[random.nextInt(120)];
            random.nextBytes(payload);
            entries.add(new Entry(id + i, id + 7, EntryKind.values()[random.nextInt(3)], payload));
        }
        return new Output.Persist(id, random.nextBoolean() ? null : new HardState(id + 7, -id, id + 1), entries);
    }

    private static Output.Persist writeOf(long id, int payloadBytes) {
        return new Output.Persist(id, null, List.of(new Entry(id, 1, EntryKind.COMMAND, new byte[payloadBytes])));
    }

    /** Adds writes and tasks, and returns them in their order. */
    private List<String> addMany(Runnable afterEach) {
        List<String> added = new ArrayList<>();
        for (long id = 1; id <= 1_000; id++) {
            Output.Persist write = randomWrite(id);
            added.add(describe(write));
            inbox.addWrite(write);
            if (random.nextInt(10) == 0) {
                String task = "task after " + id;
                added.add(task);
                inbox.addTask(() -> handled.add(task));
            }
            afterEach.run();
        }
        return added;
    }

    @Test
    void only_a_write_that_is_too_large_or_finds_the_ring_full_goes_by_reference() {
        assertThat(inbox.addWrite(writeOf(1, RING_BYTES / 8))).isFalse();
        long id = 2;
        while (inbox.addWrite(writeOf(id, 100))) {
            id++;
        }
        assertThat(id).isGreaterThan(10);

        assertThat(drain(Integer.MAX_VALUE)).isEqualTo(id);

        assertThat(inbox.addWrite(writeOf(id + 1, 100))).isTrue();
    }

    @Test
    void writes_and_tasks_arrive_unchanged_and_in_their_order() {
        List<String> added = addMany(() -> drain(random.nextInt(8) == 0 ? random.nextInt(20) : 0));
        drain(Integer.MAX_VALUE);

        assertThat(handled).isEqualTo(added);
    }

    @Test
    void one_call_finds_a_write_wherever_it_lies_in_the_ring() {
        for (long id = 1; id <= 200; id++) {
            inbox.addWrite(randomWrite(id));

            assertThat(drain(1)).isOne();
        }
    }

    @Test
    void the_order_also_holds_between_two_threads() {
        CompletableFuture<List<String>> added = CompletableFuture.supplyAsync(() -> addMany(() -> {}));
        while (!added.isDone()) {
            drain(5);
            Thread.onSpinWait();
        }
        drain(Integer.MAX_VALUE);

        assertThat(handled).isEqualTo(added.join());
    }
}
