package dev.binnacle.store.mvcc;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.LentRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Removes the records that a compaction supersedes, in several steps. Only a key that has changed since the previous
 * compaction has any, so it visits the records from there through its own revision, without their values.
 *
 * <p>The first visit to a key removes its superseded changes from the index, and the one record that the previous
 * compaction has kept. A visited record is removed if the index no longer contains it. So the records of a key go
 * oldest first, and after a crash the compaction can start again.
 */
final class RevisionCompaction {
    private final KeySpaceState state;
    private final long revision;
    private final long compactRevision;
    private final @Nullable KeyHash hash;
    private final long firstMain;
    private RecordPosition next;
    private long removedCount;

    private record RecordPosition(long main, int sub) {}

    private record VisitedRecord(RecordPosition position, byte[] key) {}

    /**
     * @param finishedRevision of the last compaction that is finished when this one starts
     * @param isHashed whether to compute etcd's compaction hash, for which it reads all records with their values;
     *     false if an earlier attempt has already removed records
     */
    RevisionCompaction(KeySpaceState state, long revision, long finishedRevision, boolean isHashed) {
        this.state = state;
        this.revision = revision;
        this.compactRevision = finishedRevision;
        this.hash = isHashed ? new KeyHash(state.tree, revision, finishedRevision) : null;
        this.firstMain = isHashed ? 0 : Math.max(0, finishedRevision);
        this.next = new RecordPosition(firstMain, 0);
    }

    long revision() {
        return revision;
    }

    long removedCount() {
        return removedCount;
    }

    /** At least as many records as it has yet to visit, together with any compaction that follows it. */
    long recordCountMax() {
        return hash == null ? state.newRecordCount : state.recordCount + state.newRecordCount;
    }

    /** Hash of the records before the compaction, available once it is finished; null if it is not computed. */
    View.@Nullable HashKv hash() {
        return hash == null ? null : new View.HashKv(hash.value(), compactRevision, revision, null);
    }

    /** Visits at most {@code recordsMax} records, and at least one; returns whether more remain. */
    boolean removeSuperseded(int recordsMax) {
        List<VisitedRecord> records = new ArrayList<>();
        int countMax = Math.max(1, recordsMax);
        state.backend.scanKeys(next.main, next.sub, revision, (main, sub, head) -> {
            records.add(new VisitedRecord(new RecordPosition(main, sub), head.key()));
            return records.size() <= countMax;
        });
        boolean hasMore = records.size() > countMax;
        if (hasMore) {
            next = records.remove(countMax).position;
        }
        KeyHash.Part part = hash == null ? null : hash.newPart();
        records.forEach(record -> visit(record.position.main, record.position.sub, record.key, part));
        if (hash != null && part != null) {
            hash.append(part);
        }
        return hasMore;
    }

    private void visit(long main, int sub, byte[] key, KeyHash.@Nullable Part hashed) {
        state.newRecordCount -= main > compactRevision ? 1 : 0;
        KeyHistory history = key.length == 0 ? null : state.tree.get(key);
        if (hashed != null) {
            MvccKeyValue record = Objects.requireNonNull(state.backend.read(main, sub), "a visited record exists");
            hashed.visit(main, sub, LentRecord.of(record));
        }
        // The hash needs the untrimmed history for the last change that the previous compaction has kept.
        boolean precedesLastKept = main == compactRevision
                && history != null
                && history.contains(main, sub)
                && history.subOf(history.indexAt(main)) != sub;
        KeyHistory kept = history == null || precedesLastKept ? null : trim(key, history);
        if (kept == null || !kept.contains(main, sub)) {
            remove(main, sub);
        }
    }

    private @Nullable KeyHistory trim(byte[] key, KeyHistory history) {
        KeyHistory kept = history.compacted(revision);
        if (kept != history) {
            state.setHistory(key, history, kept);
            int droppedCount = history.size() - (kept == null ? 0 : kept.size());
            for (int index = 0; index < droppedCount && history.mainOf(index) < firstMain; index++) {
                remove(history.mainOf(index), history.subOf(index));
            }
        }
        return kept;
    }

    private void remove(long main, int sub) {
        state.backend.remove(main, sub);
        state.recordCount--;
        removedCount++;
    }
}
