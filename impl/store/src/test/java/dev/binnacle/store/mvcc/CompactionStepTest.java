package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.delete;
import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A compaction step by step, and the readers that it overtakes. */
class CompactionStepTest {
    private final ObservedBackend backend = new ObservedBackend();
    private KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);

    /** The key has the revisions 2 to 6. */
    @BeforeEach
    void putFiveTimes() {
        for (int i = 0; i < 5; i++) {
            apply(put("k", "v"));
        }
    }

    private Result apply(Command command) {
        return store.apply(store.appliedIndex() + 1, 7, command).response().result();
    }

    private void compact(long revision) {
        assertThat(apply(new Command.Compact(revision))).isEqualTo(new Result.Done());
        assertThat(store.compactStep(100)).isFalse();
    }

    @Test
    void the_records_left_to_a_compaction_are_counted_also_after_a_restart() {
        StoreConfig unhashed = new StoreConfig(Long.MAX_VALUE, -1);
        compact(3);
        apply(put("other", "v"));
        store = KeySpace.open(backend, unhashed);
        assertThat(store.compactionRecordCountMax()).isZero();

        apply(put("other", "v"));
        apply(new Command.Compact(7));
        assertThat(store.compactionRecordCountMax()).as("the revisions 4 to 8").isEqualTo(5);
        store.compactStep(3);
        assertThat(store.compactionRecordCountMax()).as("the revisions 6 to 8").isEqualTo(3);
    }

    private List<Long> storedRevisions() {
        List<Long> revisions = new ArrayList<>();
        backend.scan(0, Long.MAX_VALUE, (main, sub, record) -> revisions.add(main));
        return revisions;
    }

    private static RangeQuery at(long revision) {
        return new RangeQuery(
                KeyRange.all(),
                revision,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
    }

    @Test
    void a_step_visits_as_many_records_as_it_may_and_at_least_one() {
        apply(new Command.Compact(6));

        assertThat(store.compactStep(0)).isTrue();
        assertThat(store.removedRecordCount()).isOne();
        assertThat(store.compactStep(2)).isTrue();
        assertThat(store.removedRecordCount()).isEqualTo(3);
        assertThat(store.finishedCompactRevision()).isEqualTo(-1);
        assertThat(store.compactStep(2)).isFalse();

        assertThat(store.finishedCompactRevision()).isEqualTo(6);
        assertThat(storedRevisions()).containsExactly(6L);
        assertThat(store.compactStep(2)).isFalse();
    }

    @Test
    void a_finished_compaction_is_durable_without_another_entry_and_is_not_repeated() {
        compact(4);
        backend.memory.flush();
        backend.memory.crash(store.appliedIndex());

        store = KeySpace.open(backend, StoreConfig.DEFAULT);

        assertThat(storedRevisions()).containsExactly(4L, 5L, 6L);
        assertThat(store.finishedCompactRevision()).isEqualTo(4);
        assertThat(store.appliedTerm()).isEqualTo(7);
        compact(5);
        assertThat(store.view().compactionHashes())
                .extracting(View.HashKv::hashRevision)
                .containsExactly(5L);
    }

    @ParameterizedTest
    @CsvSource({"330, 1", "329, 0"})
    void only_a_small_store_is_hashed_by_its_compaction(long hashedSizeBytesMax, int hashCount) {
        store = KeySpace.open(backend, new StoreConfig(Long.MAX_VALUE, hashedSizeBytesMax));

        compact(4);

        assertThat(store.view().compactionHashes()).hasSize(hashCount);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE})
    void each_superseded_record_is_removed_once(long hashedSizeBytesMax) {
        store = KeySpace.open(backend, new StoreConfig(Long.MAX_VALUE, hashedSizeBytesMax));
        compact(6);
        apply(put("other", ""));
        compact(7);
        apply(put("k", ""));
        apply(delete("other"));
        apply(put("last", ""));

        compact(10);

        assertThat(storedRevisions()).containsExactly(8L, 10L);
        assertThat(store.removedRecordCount()).isEqualTo(7);
    }

    @Test
    void the_compacted_revision_is_the_oldest_that_can_be_read() {
        compact(4);
        View view = store.view();
        Result compacted = new Result.Refused(StoreError.COMPACTED);
        Result future = new Result.Refused(StoreError.FUTURE_REVISION);

        assertThat(List.of(at(4), at(6), at(0), at(-1)))
                .allMatch(query -> view.range(query).result() instanceof Result.Range);
        assertThat(view.range(at(3)).result()).isEqualTo(compacted);
        assertThat(view.range(at(7)).result()).isEqualTo(future);
        assertThat(List.of(3L, 4L, 6L, 7L))
                .map(revision -> String.valueOf(view.hashKv(revision).error()))
                .containsExactly("COMPACTED", "null", "null", "FUTURE_REVISION");
        assertThat(apply(new Command.Compact(4))).isEqualTo(compacted);
        assertThat(apply(new Command.Compact(7))).isEqualTo(future);
    }

    @Test
    void in_a_transaction_a_negative_revision_is_compacted_if_it_is_below_the_compaction() {
        TxnOp.Txn minusOne = new TxnOp.Txn(List.of(), List.of(at(-1)), List.of());
        assertThat(store.view().readOnlyTxn(minusOne).result()).isInstanceOf(Result.Txn.class);

        compact(4);

        assertThat(store.view().readOnlyTxn(minusOne).result()).isEqualTo(new Result.Refused(StoreError.COMPACTED));
        assertThat(store.view()
                        .readOnlyTxn(new TxnOp.Txn(List.of(), List.of(at(0)), List.of()))
                        .result())
                .isInstanceOf(Result.Txn.class);
    }

    @Test
    void a_transaction_on_an_overtaken_view_is_refused() {
        View view = store.view();
        compact(6);

        assertThat(view.readOnlyTxn(new TxnOp.Txn(List.of(), List.of(at(5)), List.of())))
                .isEqualTo(new StoreResponse(6, new Result.Refused(StoreError.COMPACTED)));
    }

    @Test
    void a_scan_ends_with_its_view_and_tells_whether_a_compaction_has_overtaken_it() {
        View view = store.view();
        apply(put("k", "later"));
        List<Long> revisions = new ArrayList<>();
        backend.beforeScan = () -> compact(4);

        assertThat(view.scanChanges(3, 9, (main, sub, record) -> true)).isFalse();
        assertThat(view.scanChanges(4, 9, (main, sub, record) -> revisions.add(main)))
                .isTrue();
        assertThat(store.view().scanChanges(3, 9, (main, sub, record) -> revisions.add(main)))
                .isFalse();
        assertThat(store.view().scanChanges(4, 4, (main, sub, record) -> revisions.add(main)))
                .isTrue();

        assertThat(revisions).containsExactly(4L, 5L, 6L, 4L);
    }

    @Test
    void a_hash_that_a_compaction_overtakes_is_that_after_the_compaction() {
        backend.beforeScan = () -> compact(4);

        View.HashKv overtaken = store.view().hashKv(5);

        assertThat(overtaken).isEqualTo(store.view().hashKv(5));
        assertThat(overtaken.compactRevision()).isEqualTo(4);
    }

    @Test
    void a_hash_fails_only_if_a_compaction_passes_its_revision() {
        View view = store.view();
        backend.beforeScan = () -> compact(5);

        assertThat(view.hashKv(5).error()).isNull();
        assertThat(view.hashKv(4)).isEqualTo(new View.HashKv(0, 5, 4, StoreError.COMPACTED));
    }

    @Test
    void a_negative_revision_has_the_hash_of_no_records() {
        int emptyHash = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT)
                .view()
                .hashKv(0)
                .hash();

        compact(4);

        assertThat(store.view().hashKv(-1)).isEqualTo(new View.HashKv(emptyHash, 4, -1, null));
    }
}
