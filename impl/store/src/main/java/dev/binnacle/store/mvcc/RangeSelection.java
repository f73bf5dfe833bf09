package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.storage.RecordHead;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the records of a range from the index: it applies the filters, the order and the limit. */
final class RangeSelection implements KeyTree.Visitor<KeyHistory>, RowOrder.Values {
    /** A sort with a limit drops the surplus rows when there are at least this many. */
    private static final int SURPLUS_COUNT_MIN = 1024;

    private final KeyReader keys;
    private final RangeQuery query;
    private final long at;
    private final ResponseBudget budget;
    private final long limit;
    private final long rowCountMax;
    private final boolean isInKeyOrder;

    /** The same rows with the sizes of their values, if keys without values are sorted by value. */
    private final @Nullable RecordList sizedRows;

    private RecordList rows;
    private LongColumn ranks = new LongColumn();
    private long matchCount;
    private boolean isTooLarge;
    private boolean hasReadValues;

    RangeSelection(KeyReader keys, RangeQuery query, long at, ResponseBudget budget) {
        boolean isKeysOnly = query.projection() == Projection.KEYS_ONLY;
        this.keys = keys;
        this.query = query;
        this.at = at;
        this.budget = budget;
        this.limit = query.limit() > 0 ? query.limit() : Long.MAX_VALUE;
        this.isInKeyOrder = query.sort().equals(Sort.BY_KEY);
        this.rows = new RecordList(keys.backend(), isKeysOnly);
        boolean needsSizes = isKeysOnly && query.sort().target() == Sort.Target.VALUE;
        this.sizedRows = needsSizes ? new RecordList(keys.backend(), false) : null;
        int rowBytes = (isKeysOnly ? RecordList.KEY_ONLY_ROW_BYTES : RecordList.ROW_BYTES)
                + (needsSizes ? RecordList.ROW_BYTES : 0);
        this.rowCountMax = budget.remainingBytes() / (rowBytes + (isInKeyOrder ? 0 : RowOrder.ROW_BYTES));
    }

    /** Takes the keys of the range in ascending order. */
    @Override
    public boolean visit(byte[] key, KeyHistory history) {
        int index = history.indexAt(at);
        if (index < 0 || history.isDeleteAt(index)) {
            return true;
        }
        KeyHistory.Change change = history.changeAt(index);
        if (!isWithin(query.bounds(), change)) {
            return true;
        }
        matchCount++;
        if (isInKeyOrder && hasMore()) {
            return false;
        }
        if (!isInKeyOrder && query.sort().target() != Sort.Target.VALUE && hasSurplus()) {
            keepFirst(RowOrder.byRank(ranks));
        }
        isTooLarge = rows.size() >= rowCountMax;
        if (rows.isKeysOnly()) {
            // The index has only the lease of the newest change.
            long lease = index == history.size() - 1
                    ? history.lease()
                    : keys.read(change.main(), change.sub(), at).lease();
            rows.addRecord(
                    change.sub(),
                    new RecordHead(key, change.createRevision(), change.main(), change.version(), 0, lease));
        } else {
            rows.addPut(change);
        }
        if (sizedRows != null) {
            sizedRows.addPut(change);
        }
        if (!isInKeyOrder) {
            ranks.add(query.sort().isDescending() ? -rankOf(change) : rankOf(change));
        }
        return !isTooLarge;
    }

    private boolean hasSurplus() {
        long surplusCount = rows.size() - limit;
        return surplusCount >= Math.max(limit, FixedSizes.choose(SURPLUS_COUNT_MIN, 1))
                || (surplusCount > 0 && rows.size() >= rowCountMax);
    }

    private long rankOf(KeyHistory.Change change) {
        return switch (query.sort().target()) {
            case KEY, VALUE -> matchCount;
            case VERSION -> change.version();
            case CREATE -> change.createRevision();
            case MOD -> change.main();
        };
    }

    /** The sort is stable, so equal keys stay in key order, however often it is repeated. */
    private void keepFirst(int[] order) {
        int count = (int) Math.min(limit, order.length);
        LongColumn keptRanks = new LongColumn();
        for (int place = 0; place < count; place++) {
            keptRanks.add(ranks.get(order[place]));
        }
        ranks = keptRanks;
        rows = rows.select(order, count);
    }

    /** The selected rows in their order. Call it once, after the last key. */
    RecordList finish() {
        if (isInKeyOrder) {
            return rows;
        }
        int[] order = query.sort().target() == Sort.Target.VALUE
                ? RowOrder.byValue(ranks, this, query.sort().isDescending(), limit)
                : RowOrder.byRank(ranks);
        return rows.select(order, (int) Math.min(limit, order.length));
    }

    @Override
    public void expect(int[] order, int from, int to) {
        for (int place = from; place < to; place++) {
            keys.countRead(rowsWithValues().messageSizeBytes(order[place]));
        }
    }

    @Override
    public List<byte[]> read(int[] order, int from, int to) {
        if (!hasReadValues && budget.tryHold(rowsWithValues())) {
            holdRecords(rowsWithValues());
        }
        hasReadValues = true;
        return keys.readBatch(rowsWithValues(), place -> order[place], from, to, at).stream()
                .map(MvccKeyValue::value)
                .toList();
    }

    /** In the order of their values, the records lie scattered, and a second read would take longer than the sort. */
    private void holdRecords(RecordList list) {
        List<MvccKeyValue> records = new ArrayList<>(list.size());
        while (records.size() < list.size()) {
            records.addAll(keys.readBatch(list, row -> row, records.size(), list.size(), at));
        }
        list.hold(records);
    }

    private RecordList rowsWithValues() {
        return sizedRows == null ? rows : sizedRows;
    }

    boolean isTooLarge() {
        return isTooLarge;
    }

    /** Whether the limit has left out keys. */
    boolean hasMore() {
        return matchCount > limit;
    }

    private static boolean isWithin(RevisionBounds bounds, KeyHistory.Change change) {
        return isWithin(change.main(), bounds.modMin(), bounds.modMax())
                && isWithin(change.createRevision(), bounds.createMin(), bounds.createMax());
    }

    private static boolean isWithin(long value, long min, long max) {
        return (min == 0 || value >= min) && (max == 0 || value <= max);
    }
}
