package dev.binnacle.store.mvcc;

import dev.binnacle.store.CompactedException;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys as of one revision: the index determines which keys exist, the backend contains their values. No change in
 * the tree is newer than {@code revision}.
 *
 * @param readsKeptHistory see {@link View#withHistoryFrom}
 */
record KeyReader(
        KeyTree<KeyHistory> tree,
        StorageBackend backend,
        long revision,
        long compactRevision,
        IntConsumer meter,
        boolean readsKeptHistory) {
    static final byte[] SCHEDULED_COMPACT = EtcdRecordCodec.text("scheduledCompactRev");
    static final byte[] FINISHED_COMPACT = EtcdRecordCodec.text("finishedCompactRev");
    static final long NEVER_COMPACTED = -1;

    /** What the read of a record costs, in visits of the index. */
    private static final int WORK_PER_RECORD = 32;

    private static final int BYTES_PER_WORK = 256;

    /** The further values of a range are cheaper, because they are read together, and its budget limits them. */
    private static final int COUNTED_READS_MAX = 16;

    KeyReader(KeyTree<KeyHistory> tree, StorageBackend backend, long revision, long compactRevision) {
        this(tree, backend, revision, compactRevision, work -> {}, false);
    }

    void countRead(int sizeBytes) {
        meter.accept(workOfRead(sizeBytes));
    }

    static int workOfRead(int sizeBytes) {
        return WORK_PER_RECORD + sizeBytes / BYTES_PER_WORK;
    }

    /** The newest compact revision stored in the backend. */
    static long scheduledCompactRevision(StorageBackend backend) {
        byte[] scheduled = backend.get(Table.META, SCHEDULED_COMPACT);
        return scheduled == null ? NEVER_COMPACTED : EtcdRecordCodec.mainRevision(scheduled);
    }

    /** Whether the newest compaction in the backend has still to remove records. */
    boolean isCompacting() {
        return !Arrays.equals(backend.get(Table.META, SCHEDULED_COMPACT), backend.get(Table.META, FINISHED_COMPACT));
    }

    /** The error of a range read, or null. */
    @Nullable
    StoreError errorOf(RangeQuery query) {
        if (query.revision() > revision) {
            return StoreError.FUTURE_REVISION;
        }
        return query.revision() > 0 && query.revision() < compactRevision ? StoreError.COMPACTED : null;
    }

    /** As {@link #errorOf}. In a transaction, etcd treats a negative revision as compacted, not as the newest one. */
    @Nullable
    StoreError errorInTxn(RangeQuery query) {
        return query.revision() < 0 && query.revision() < compactRevision ? StoreError.COMPACTED : errorOf(query);
    }

    /**
     * The result has only the positions of its keys if {@code budget} does not let it read them at once. It lacks keys
     * if they exceed the budget.
     *
     * @throws CompactedException if a concurrent compaction has removed a record
     */
    Result.Range range(RangeQuery query, ResponseBudget budget) {
        long at = query.revision() <= 0 ? revision : query.revision();
        if (query.projection() == Projection.COUNT_ONLY) {
            return new Result.Range(List.of(), false, count(query.keys(), at));
        }
        RangeSelection selection = new RangeSelection(this, query, at, budget);
        visit(query.keys(), selection);
        if (selection.isTooLarge()) {
            budget.exceed();
            return new Result.Range(List.of(), false, 0);
        }
        RecordList found = selection.finish();
        boolean hasAll = !selection.hasMore() && query.bounds().equals(RevisionBounds.NONE);
        long count = hasAll ? found.size() : count(query.keys(), at);
        return budget.tryDefer(found)
                ? new Result.Range(List.of(), found, selection.hasMore(), count)
                : new Result.Range(readAll(found, at, budget), selection.hasMore(), count);
    }

    /**
     * Whether the condition holds for every key in its range. If there is none, it is evaluated for a key with all
     * numbers 0; a compare by value then fails.
     */
    boolean holds(Compare compare) {
        boolean[] holds = {true};
        boolean[] hasLiveKey = {false};
        visit(compare.keys(), (key, history) -> {
            if (!history.isDeleted()) {
                hasLiveKey[0] = true;
                holds[0] = holds(compare, history);
            }
            return holds[0];
        });
        if (!hasLiveKey[0]) {
            return compare.target() != Compare.Target.VALUE && matches(compare, Long.compare(0, compare.number()));
        }
        return holds[0];
    }

    /** The newest state of the key, or null if it does not exist. */
    @Nullable
    MvccKeyValue newest(byte[] key) {
        KeyHistory history = tree.get(key);
        return history == null || history.isDeleted() ? null : read(history.main(), history.sub(), revision);
    }

    /** The existing keys of a range, ascending. */
    List<byte[]> presentKeys(KeyRange range) {
        List<byte[]> keys = new ArrayList<>();
        visit(range, (key, history) -> history.isDeleted() || keys.add(key));
        return keys;
    }

    boolean isPresent(byte[] key) {
        KeyHistory history = tree.get(key);
        return history != null && !history.isDeleted();
    }

    /** Whether history at {@code at} is compacted, also by a compaction that is newer than this reader. */
    boolean isCompacted(long at) {
        return at < (readsKeptHistory ? compactRevision : scheduledCompactRevision(backend));
    }

    private List<MvccKeyValue> readAll(RecordList keys, long at, ResponseBudget budget) {
        int countedCount = keys.isKeysOnly() ? 0 : Math.min(keys.size(), COUNTED_READS_MAX);
        for (int row = 0; row < countedCount; row++) {
            countRead(keys.messageSizeBytes(row));
        }
        List<MvccKeyValue> kvs = new ArrayList<>(keys.size());
        while (kvs.size() < keys.size()) {
            for (MvccKeyValue kv : readBatch(keys, row -> row, kvs.size(), keys.size(), at)) {
                if (!budget.add(kv)) {
                    return new ArrayList<>();
                }
                kvs.add(kv);
            }
        }
        return kvs;
    }

    /**
     * As {@link RecordList#readBatch}. The caller counts its reads before the first, so that a request that is too much
     * for its thread ends before it has cost anything.
     */
    List<MvccKeyValue> readBatch(RecordList keys, IntUnaryOperator rowOfPlace, int from, int to, long at) {
        meter.accept(0); // the client may have gone
        @Nullable MvccKeyValue[] batch = keys.readBatch(rowOfPlace, from, to);
        List<MvccKeyValue> records = new ArrayList<>(batch.length);
        for (MvccKeyValue record : batch) {
            int row = rowOfPlace.applyAsInt(from + records.size());
            records.add(require(record, keys.mainAt(row), keys.subAt(row), at));
        }
        return records;
    }

    /** The put that is visible at {@code at}; null if the key did not exist then, or if that revision is compacted. */
    KeyHistory.@Nullable Change putAt(byte[] key, long at) {
        KeyHistory history = at < compactRevision ? null : tree.get(key);
        int index = history == null ? -1 : history.indexAt(at);
        return history == null || index < 0 || history.isDeleteAt(index) ? null : history.changeAt(index);
    }

    private long count(KeyRange range, long at) {
        if (range.isSingleKey()) {
            KeyHistory history = tree.get(range.key());
            return history != null && history.wasCountedAt(at) ? 1 : 0;
        }
        return tree.count(range.key(), range.isOpenEnded() ? null : range.end(), at);
    }

    private void visit(KeyRange range, KeyTree.Visitor<KeyHistory> visitor) {
        if (range.isSingleKey()) {
            KeyHistory history = tree.get(range.key());
            if (history != null) {
                visitor.visit(range.key(), history);
            }
            return;
        }
        tree.visitFrom(range.key(), (key, history) -> {
            meter.accept(1);
            return range.endsAfter(key) && visitor.visit(key, history);
        });
    }

    private boolean holds(Compare compare, KeyHistory history) {
        return switch (compare.target()) {
            case VERSION -> matches(compare, Long.compare(history.version(), compare.number()));
            case CREATE -> matches(compare, Long.compare(history.createRevision(), compare.number()));
            case MOD -> matches(compare, Long.compare(history.main(), compare.number()));
            case LEASE -> matches(compare, Long.compare(history.lease(), compare.number()));
            case VALUE -> {
                MvccKeyValue kv = read(history.main(), history.sub(), revision);
                yield matches(compare, Arrays.compareUnsigned(kv.value(), compare.value()));
            }
        };
    }

    private static boolean matches(Compare compare, int order) {
        return switch (compare.relation()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
        };
    }

    MvccKeyValue read(long main, int sub, long at) {
        MvccKeyValue record = require(backend.read(main, sub), main, sub, at);
        countRead(record.value().length);
        return record;
    }

    /** @param at revision of the read, to distinguish a compacted record from a lost one */
    private MvccKeyValue require(@Nullable MvccKeyValue record, long main, int sub, long at) {
        if (record == null) {
            Invariant.check(isCompacted(at), "the backend contains every record in the index", main, sub);
            throw new CompactedException();
        }
        return record;
    }
}
