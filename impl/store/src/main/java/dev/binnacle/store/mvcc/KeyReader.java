package dev.binnacle.store.mvcc;

import dev.binnacle.store.Invariant;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads keys as of one revision: the index determines which keys exist, the backend contains their values. No change in
 * the tree is newer than {@code revision}.
 */
record KeyReader(KeyTree<KeyHistory> tree, StorageBackend backend, long revision, long compactRevision) {
    static final byte[] SCHEDULED_COMPACT = EtcdRecordCodec.text("scheduledCompactRev");
    static final byte[] FINISHED_COMPACT = EtcdRecordCodec.text("finishedCompactRev");
    static final long NEVER_COMPACTED = -1;

    private static final byte[] NO_VALUE = {};
    private static final @Nullable MvccKeyValue[] NO_BATCH = {};
    private static final int BATCH_COUNT_MIN = 16;
    private static final int BATCH_COUNT_MAX = 1024;
    private static final int BATCH_BYTES_MAX = 4 << 20;

    /** A key that exists at the requested revision. */
    private record LiveKey(byte[] key, KeyHistory.Change change) {}

    /** Receives each key of a range; returns whether to continue. */
    private interface KeyVisitor extends KeyTree.Visitor<KeyHistory> {}

    /** The newest compact revision stored in the backend. */
    static long scheduledCompactRevision(StorageBackend backend) {
        byte[] scheduled = backend.get(Table.META, SCHEDULED_COMPACT);
        return scheduled == null ? NEVER_COMPACTED : EtcdRecordCodec.mainRevision(scheduled);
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
     * The result lacks keys if they exceed {@code budget}.
     *
     * @throws CompactedException if a concurrent compaction has removed a record
     */
    Result.Range range(RangeQuery query, ResponseBudget budget) {
        long at = query.revision() <= 0 ? revision : query.revision();
        if (query.projection() == Projection.COUNT_ONLY) {
            return new Result.Range(List.of(), false, count(query.keys(), at));
        }
        long limit = query.limit() > 0 ? query.limit() : Long.MAX_VALUE;
        // One key above the limit shows whether there are more.
        boolean needsAllValues = query.sort().target() == Sort.Target.VALUE;
        long countMax = Math.min(needsAllValues ? Long.MAX_VALUE : limit, budget.excessiveKeyCount()) + 1;
        List<LiveKey> found = findLiveKeys(query, at, countMax);
        boolean hasAll = found.size() < countMax && query.bounds().equals(RevisionBounds.NONE);
        long count = hasAll ? found.size() : count(query.keys(), at);
        boolean hasMore = found.size() > limit;
        return new Result.Range(project(query, found, at, limit, budget), hasMore, count);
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
        return at < scheduledCompactRevision(backend);
    }

    private List<MvccKeyValue> project(
            RangeQuery query, List<LiveKey> found, long at, long limit, ResponseBudget budget) {
        boolean isKeysOnly = query.projection() == Projection.KEYS_ONLY;
        if (query.sort().target() == Sort.Target.VALUE) {
            List<MvccKeyValue> all = readAll(found, false, at, budget);
            all.sort(withDirection(Comparator.comparing(MvccKeyValue::value, Arrays::compareUnsigned), query.sort()));
            List<MvccKeyValue> first = all.subList(0, (int) Math.min(limit, all.size()));
            return isKeysOnly ? first.stream().map(KeyReader::withoutValue).toList() : List.copyOf(first);
        }
        return readAll(found.subList(0, (int) Math.min(limit, found.size())), isKeysOnly, at, budget);
    }

    private List<MvccKeyValue> readAll(List<LiveKey> keys, boolean isKeysOnly, long at, ResponseBudget budget) {
        List<MvccKeyValue> kvs = new ArrayList<>(keys.size());
        @Nullable MvccKeyValue[] batch = NO_BATCH;
        int batchStart = 0;
        for (int i = 0; i < keys.size(); i++) {
            LiveKey key = keys.get(i);
            MvccKeyValue kv = i - batchStart < batch.length ? batch[i - batchStart] : null;
            if (kv == null) {
                kv = isKeysOnly ? keyOnly(key) : read(key.change.main(), key.change.sub(), at);
            }
            if (!budget.add(kv)) {
                return new ArrayList<>();
            }
            kvs.add(kv);
            int next = i + 1;
            boolean isBatchUsed = next >= batchStart + batch.length;
            if (isBatchUsed && !isKeysOnly && keys.size() - next >= BATCH_COUNT_MIN && isSmall(kv)) {
                batchStart = next;
                batch = readBatch(keys.subList(next, Math.min(keys.size(), next + BATCH_COUNT_MAX)));
            }
        }
        return kvs;
    }

    /** After a large value more are likely. A batch would gain nothing for them, and hold many outside the heap. */
    private static boolean isSmall(MvccKeyValue kv) {
        return kv.value().length <= BATCH_BYTES_MAX / 64;
    }

    private @Nullable MvccKeyValue[] readBatch(List<LiveKey> keys) {
        long[] mains = keys.stream().mapToLong(key -> key.change.main()).toArray();
        int[] subs = keys.stream().mapToInt(key -> key.change.sub()).toArray();
        return backend.readMany(mains, subs, BATCH_BYTES_MAX);
    }

    /** Built from the index, which does not contain the lease of older changes. etcd omits the lease, too. */
    private static MvccKeyValue keyOnly(LiveKey found) {
        KeyHistory.Change change = found.change;
        return new MvccKeyValue(found.key, change.createRevision(), change.main(), change.version(), NO_VALUE, 0);
    }

    private static MvccKeyValue withoutValue(MvccKeyValue kv) {
        return new MvccKeyValue(kv.key(), kv.createRevision(), kv.modRevision(), kv.version(), NO_VALUE, kv.lease());
    }

    private static Comparator<LiveKey> comparator(Sort.Target target) {
        return switch (target) {
            case KEY -> Comparator.comparing(LiveKey::key, Arrays::compareUnsigned);
            case VERSION -> Comparator.comparingLong(found -> found.change.version());
            case CREATE -> Comparator.comparingLong(found -> found.change.createRevision());
            case MOD -> Comparator.comparingLong(found -> found.change.main());
            case VALUE -> throw new AssertionError("sorting by value needs the values from the backend");
        };
    }

    private static <T> Comparator<T> withDirection(Comparator<T> ascending, Sort sort) {
        return sort.isDescending() ? ascending.reversed() : ascending;
    }

    private static boolean isWithin(RevisionBounds bounds, KeyHistory.Change change) {
        return isWithin(change.main(), bounds.modMin(), bounds.modMax())
                && isWithin(change.createRevision(), bounds.createMin(), bounds.createMax());
    }

    private static boolean isWithin(long value, long min, long max) {
        return (min == 0 || value >= min) && (max == 0 || value <= max);
    }

    /** The first {@code countMax} keys that the query selects, in its order; by key if that is the order of values. */
    private List<LiveKey> findLiveKeys(RangeQuery query, long at, long countMax) {
        boolean isInKeyOrder = query.sort().equals(Sort.BY_KEY) || query.sort().target() == Sort.Target.VALUE;
        List<LiveKey> found = new ArrayList<>();
        visit(query.keys(), (key, history) -> {
            int index = history.indexAt(at);
            if (index >= 0 && !history.isDeleteAt(index)) {
                KeyHistory.Change change = history.changeAt(index);
                if (isWithin(query.bounds(), change)) {
                    found.add(new LiveKey(key, change));
                }
            }
            if (!isInKeyOrder && found.size() / 2 >= countMax) {
                keepFirst(found, query.sort(), countMax);
            }
            return !isInKeyOrder || found.size() < countMax;
        });
        if (!isInKeyOrder) {
            keepFirst(found, query.sort(), countMax);
        }
        return found;
    }

    /** The sort is stable, so equal keys stay in key order, however often it is repeated. */
    private static void keepFirst(List<LiveKey> found, Sort sort, long countMax) {
        found.sort(withDirection(comparator(sort.target()), sort));
        found.subList((int) Math.min(countMax, found.size()), found.size()).clear();
    }

    private long count(KeyRange range, long at) {
        if (range.isSingleKey()) {
            KeyHistory history = tree.get(range.key());
            return history != null && history.wasCountedAt(at) ? 1 : 0;
        }
        return tree.count(range.key(), range.isOpenEnded() ? null : range.end(), at);
    }

    private void visit(KeyRange range, KeyVisitor visitor) {
        if (range.isSingleKey()) {
            KeyHistory history = tree.get(range.key());
            if (history != null) {
                visitor.visit(range.key(), history);
            }
            return;
        }
        tree.visitFrom(range.key(), (key, history) -> range.endsAfter(key) && visitor.visit(key, history));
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

    /** @param at revision of the read, to distinguish a compacted record from a lost one */
    private MvccKeyValue read(long main, int sub, long at) {
        MvccKeyValue record = backend.read(main, sub);
        if (record == null) {
            Invariant.check(isCompacted(at), "the backend contains every record in the index", main, sub);
            throw new CompactedException();
        }
        return record;
    }
}
