package dev.binnacle.node.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.UpkeepPace;
import dev.binnacle.node.BareNode;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.replication.fake.LogLines;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slice visits two records, and a pause takes 10 ms. The store has one key, with the revisions 2 to 9. */
class RevisionCompactorTest {
    private static final String METRIC = "etcd_debugging_mvcc_db_compaction_";

    @RegisterExtension
    final LogLines log = new LogLines(RevisionCompactor.class);

    private final BareNode node = new BareNode("compaction-batch-limit=2");
    private final RevisionCompactor compactor = new RevisionCompactor(node.context);

    @BeforeEach
    void start() {
        node.start();
        node.put(8);
    }

    private Outcome<Boolean> await(long revision) {
        return node.call(callback -> compactor.await(revision, callback));
    }

    private long removedCount() {
        return node.context.store().keySpace().removedRecordCount();
    }

    @Test
    void a_compaction_pauses_after_each_slice_only_while_writes_arrive() {
        node.apply(new Command.Compact(9));
        node.clock.advanceMs(9);
        assertThat(removedCount()).isEqualTo(2);

        node.put(1);
        node.clock.advanceMs(1);
        assertThat(removedCount()).isEqualTo(4);

        node.clock.advanceMs(10);
        assertThat(removedCount()).isEqualTo(7);
    }

    @Test
    void the_time_of_a_slice_is_part_of_its_pause() {
        node.database.onRemove = () -> node.clock.skipMs(2);
        node.apply(new Command.Compact(9));

        node.clock.advanceMs(5);
        assertThat(removedCount()).isEqualTo(2);
        node.clock.advanceMs(1);
        assertThat(removedCount()).isEqualTo(7);
    }

    /** With the default limit of 1,000 records. A slow slice needs 2 ms for its first record. */
    @ParameterizedTest
    @CsvSource({
        "FULL, false, 1, 1000",
        "FULL, true, 1, 100",
        "FULL, true, 150, 300",
        "FULL, true, 600, 1000",
        "URGENT, true, 1, 1000",
        "IN_TURN, false, 1, 25",
        "OUT_OF_TURN, false, 1, 25",
        "OUT_OF_TURN, true, 150, 300"
    })
    void a_slow_slice_ends_early_once_it_has_kept_up_with_the_writes(
            UpkeepPace pace, boolean isSlow, int putCount, int expectedCount) {
        BareNode large = new BareNode();
        new RevisionCompactor(large.context).paceBy(() -> pace);
        large.start();
        large.put(2_500);
        large.apply(new Command.Compact(2_500));
        large.put(putCount);
        AtomicInteger removedCount = new AtomicInteger();
        large.database.onRemove = () -> large.clock.skipMs(removedCount.getAndIncrement() == 0 && isSlow ? 2 : 0);

        large.clock.advanceMs(10);

        assertThat(removedCount).hasValue(expectedCount);
    }

    @Test
    void a_client_waits_until_the_records_of_its_revision_are_removed_and_does_not_end_the_pause() {
        node.apply(new Command.Compact(9));
        Outcome<Boolean> compacted = await(9);
        node.put(1);

        node.clock.advanceMs(19);
        assertThat(compacted.isPending()).isTrue();
        node.clock.advanceMs(1);
        assertThat(compacted.value()).isTrue();
    }

    @Test
    void a_client_does_not_wait_for_a_compaction_that_has_finished() {
        node.apply(new Command.Compact(3));

        assertThat(await(2).value()).isTrue();
        assertThat(await(3).value()).isTrue();
    }

    /** The compaction is applied, so "too many requests" would be wrong. */
    @Test
    void clients_wait_without_a_deadline_but_those_beyond_the_limit_get_a_timeout() {
        List<Outcome<Boolean>> waiting = Stream.generate(() -> await(9))
                .limit(FakeEnvironment.QUEUED_COUNT_MAX)
                .toList();

        assertThat(await(9).failure()).isEqualTo(RequestFailure.TIMEOUT);
        node.clock.advanceMs(60_000);
        assertThat(waiting).allMatch(Outcome::isPending);
    }

    @Test
    void the_client_of_an_overloaded_store_gets_a_timeout() {
        node.fillStoreQueue();

        assertThat(await(9).failure()).isEqualTo(RequestFailure.TIMEOUT);
    }

    @Test
    void the_end_of_each_compaction_is_logged_with_its_own_duration_and_hash() {
        node.apply(new Command.Compact(3));
        node.clock.advanceMs(1_000);
        log.take();
        node.database.statedSize = new Size(900, 700);

        node.apply(new Command.Compact(9));
        node.clock.advanceMs(10);

        View.HashKv hash = node.view().compactionHashes().get(0);
        assertThat(hash.hashRevision()).isEqualTo(9);
        assertThat(log.take())
                .containsExactly("INFO finished scheduled compaction compact-revision=9 took=10.000ms hash="
                        + Integer.toUnsignedLong(hash.hash())
                        + " current-db-size-bytes=900 current-db-size-in-use-bytes=700");
    }

    @Test
    void a_compaction_that_follows_another_at_once_has_its_own_duration() {
        node.apply(new Command.Compact(5));
        node.apply(new Command.Compact(9));
        node.clock.advanceMs(100);

        assertThat(log.take())
                .map(line -> line.replaceAll(".*(compact-revision=\\d+ took=\\S+).*", "$1"))
                .containsExactly("compact-revision=5 took=10.000ms", "compact-revision=9 took=0.000ms");
    }

    @Test
    void the_metrics_count_the_records_and_the_time_of_all_slices() {
        node.database.onRemove = () -> node.clock.skipMs(1);

        node.apply(new Command.Compact(9));
        node.clock.advanceMs(100);

        assertThat(node.metric(METRIC + "keys_total")).isEqualTo(7);
        assertThat(node.metric(METRIC + "pause_duration_milliseconds")).isEqualTo(7);
        assertThat(node.metric(METRIC + "total_duration_milliseconds")).isEqualTo(15);
    }

    @Test
    void the_unfinished_compaction_of_a_snapshot_goes_on() {
        MemoryBackend snapshot = new MemoryBackend();
        KeySpace ofLeader = KeySpace.open(snapshot, StoreConfig.DEFAULT);
        LongStream.rangeClosed(1, 9).forEach(index -> ofLeader.apply(index, 1, BareNode.putOf("key")));
        ofLeader.apply(10, 1, new Command.Compact(3));

        node.install(snapshot);

        assertThat(node.context.store().keySpace().finishedCompactRevision()).isEqualTo(3);
    }

    @Test
    void a_compaction_that_was_unfinished_at_the_start_goes_on() {
        BareNode restarted = new BareNode();
        restarted.start();
        restarted.put(2);
        restarted.apply(new Command.Compact(3));

        var _ = new RevisionCompactor(restarted.context);
        restarted.clock.settle();

        assertThat(restarted.context.store().keySpace().finishedCompactRevision())
                .isEqualTo(3);
    }

    private static BareNode withCompactionOf(int recordCount, Consumer<RevisionCompactor> user) {
        BareNode large = new BareNode();
        RevisionCompactor compactor = new RevisionCompactor(large.context);
        compactor.paceBy(() -> UpkeepPace.OUT_OF_TURN);
        large.start();
        for (int first = 0; first < recordCount; first += 100) {
            large.apply(IntStream.range(0, 100)
                    .mapToObj(key -> BareNode.putOf("key" + key))
                    .toArray(Command[]::new));
        }
        large.apply(new Command.Compact(recordCount));
        user.accept(compactor);
        return large;
    }

    @Test
    void while_only_reads_arrive_a_compaction_pauses_too() {
        BareNode large = withCompactionOf(2_500, compactor -> {});

        large.clock.advanceMs(100);

        assertThat(large.context.store().keySpace().removedRecordCount()).isEqualTo(1_000 + 10 * 25);
    }

    /** The deadline of so many records is 16.2 s. */
    @ParameterizedTest
    @ValueSource(ints = {100, 2_000})
    void a_compaction_keeps_its_deadline_also_if_its_slices_are_late(int latenessMs) {
        BareNode large = withCompactionOf(20_000, compactor -> {});
        KeySpace keySpace = large.context.store().keySpace();
        long endNs = large.clock.nowNs() + TimeUnit.SECONDS.toNanos(18);

        while (large.clock.nowNs() < endNs) {
            large.clock.skipMs(latenessMs);
            large.clock.settle();
        }

        assertThat(keySpace.finishedCompactRevision()).isEqualTo(20_000);
    }

    @Test
    void a_compaction_for_which_a_client_waits_does_not_give_way() {
        BareNode large = withCompactionOf(2_500, compactor -> compactor.await(2_500, (isDone, failure) -> {}));

        large.clock.advanceMs(10);

        assertThat(large.context.store().keySpace().finishedCompactRevision()).isEqualTo(2_500);
    }
}
