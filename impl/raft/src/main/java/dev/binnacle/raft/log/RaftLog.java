package dev.binnacle.raft.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Invariant;
import java.util.List;

/**
 * The log in memory (Raft §5.3): the entries since the last compaction, and how far they are persisted, durable,
 * committed and applied.
 *
 * <pre>
 *   base │ first .. released .. applying ≤ commit, durable ............. last
 *        │ (applying ≤ commit and applying ≤ durable; durable ≤ persisting ≤ last between two steps)
 * </pre>
 *
 * The entry at {@code baseIndex} itself is dropped. Its index and term are kept to check the entry that follows it. Of
 * the entries up to {@code releasedIndex}, only terms and sizes are in memory; the entries are in the log on disk.
 */
public final class RaftLog {
    /** The term of an index before or after the entries of this log. */
    static final long UNKNOWN_TERM = -1;

    private EntryArray entries = new EntryArray();
    private long baseIndex;
    private long baseTerm;
    private long persistingIndex;
    private long durableIndex;
    private long commitIndex;
    private long applyingIndex;

    // The last slice, cached because a leader needs the same one for its disk and for every follower.
    private List<Entry> slice = List.of();
    private long sliceFrom;

    /** Starts from the durable entries. {@code commitIndexHint} is limited to the entries that are there. */
    public RaftLog(long baseIndex, long baseTerm, List<Entry> entries, long commitIndexHint) {
        this.baseIndex = baseIndex;
        this.baseTerm = baseTerm;
        this.persistingIndex = baseIndex;
        for (Entry entry : entries) {
            append(entry);
        }
        persistingIndex = lastIndex();
        durableIndex = lastIndex();
        commitIndex = Math.min(Math.max(commitIndexHint, baseIndex), lastIndex());
        applyingIndex = baseIndex;
    }

    public long baseIndex() {
        return baseIndex;
    }

    public long lastIndex() {
        return baseIndex + entries.count();
    }

    public long lastTerm() {
        return termAt(lastIndex());
    }

    public long durableIndex() {
        return durableIndex;
    }

    public long commitIndex() {
        return commitIndex;
    }

    public long applyingIndex() {
        return applyingIndex;
    }

    public boolean contains(long index) {
        return index > baseIndex && index <= lastIndex();
    }

    /** Whether the entry itself is in memory, and not only its term and size. */
    public boolean isInMemory(long index) {
        return index > releasedIndex() && index <= lastIndex();
    }

    /** The last entry that is in the log on disk, but not in memory; the base index if there is none. */
    public long releasedIndex() {
        return baseIndex + entries.releasedCount();
    }

    /** Size in bytes of the entries after {@code after} up to {@code through}, without compacted ones. */
    public long sizeBytesBetween(long after, long through) {
        return through <= Math.max(after, baseIndex)
                ? 0
                : entries.sizeBytes(positionOf(Math.max(after, baseIndex) + 1), positionOf(through + 1));
    }

    /** Term of the entry at {@code index}, or {@link #UNKNOWN_TERM}. */
    public long termAt(long index) {
        if (index == baseIndex) {
            return baseTerm;
        }
        return contains(index) ? entries.term(positionOf(index)) : UNKNOWN_TERM;
    }

    /** Whether this log has the entry with this index and term (Raft §5.3, Log Matching). Index 0 matches every log. */
    public boolean matches(long index, long term) {
        return index == 0 || termAt(index) == term;
    }

    /** Whether an entry with this index and term cannot be the one that is committed here. */
    public boolean contradictsCommitted(long index, long term) {
        if (index <= 0 || index > commitIndex) {
            return false;
        }
        return index < baseIndex ? term > baseTerm : term != termAt(index);
    }

    /**
     * spec: Raft!IsUpToDate. Whether a log that ends with this entry is at least as up-to-date as this one (Raft
     * §5.4.1).
     */
    public boolean isUpToDate(long otherLastIndex, long otherLastTerm) {
        return otherLastTerm > lastTerm() || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex());
    }

    /**
     * The highest index up to {@code index} whose term is at most {@code term}, or the base index. Leader and follower
     * use it to skip whole terms of conflicting entries (Raft §5.3, last paragraph).
     */
    public long highestWithTermAtMost(long index, long term) {
        long candidate = Math.min(index, lastIndex());
        while (candidate > baseIndex && termAt(candidate) > term) {
            candidate--;
        }
        return candidate;
    }

    public void append(Entry entry) {
        Invariant.check(entry.index() == lastIndex() + 1, "entry %d follows entry %d", entry.index(), lastIndex());
        Invariant.check(
                entry.term() >= lastTerm(), "terms in the log never decrease: %d after %d", entry.term(), lastTerm());
        entries.add(entry);
    }

    /** Removes the entry at {@code index} and all after it, because they conflict with the leader's (Raft §5.3). */
    public void truncateFrom(long index) {
        Invariant.check(index > commitIndex, "a committed entry is not removed: %d, committed %d", index, commitIndex);
        entries.removeFrom(positionOf(index));
        persistingIndex = Math.min(persistingIndex, index - 1);
        durableIndex = Math.min(durableIndex, index - 1);
        clearSlice();
    }

    /** Removes the entries up to and including {@code index}, which a snapshot covers (Raft §7). */
    public void compactThrough(long index) {
        if (index <= baseIndex) {
            return;
        }
        Invariant.check(
                index <= applyingIndex, "only applied entries are compacted: %d, applied %d", index, applyingIndex);
        baseTerm = termAt(index);
        entries.removeFirst((int) (index - baseIndex));
        baseIndex = index;
        clearSlice();
    }

    /**
     * Releases the oldest entries while the log has more than {@code sizeBytesMax} bytes in memory, at most up to
     * {@code index}, which the state machine has applied. Later only a follower may need them.
     */
    public void releaseThrough(long index, long sizeBytesMax) {
        Invariant.check(index <= applyingIndex, "only applied entries are released: %d", index);
        while (releasedIndex() < index && sizeBytesBetween(releasedIndex(), lastIndex()) > sizeBytesMax) {
            entries.releaseNext();
            clearSlice();
        }
    }

    /** Restarts the log after a restored snapshot (Raft §7). Earlier entries are covered by it, later ones conflict. */
    public void resetToSnapshot(long index, long term) {
        Invariant.check(index > commitIndex, "a snapshot moves forward: %d, committed %d", index, commitIndex);
        entries = new EntryArray();
        baseIndex = index;
        baseTerm = term;
        persistingIndex = index;
        durableIndex = index;
        commitIndex = index;
        applyingIndex = index;
        clearSlice();
    }

    /** Returns the entries that no Persist has included yet, and counts them as included. */
    public List<Entry> takeEntriesToPersist() {
        List<Entry> toPersist = entriesBetween(persistingIndex + 1, lastIndex());
        persistingIndex = lastIndex();
        return toPersist;
    }

    public boolean hasEntriesToPersist() {
        return persistingIndex < lastIndex();
    }

    public void markDurableThrough(long index) {
        Invariant.check(
                index <= persistingIndex,
                "only entries in a Persist become durable: %d, persisting %d",
                index,
                persistingIndex);
        durableIndex = Math.max(durableIndex, index);
    }

    public void commitThrough(long index) {
        Invariant.check(index <= lastIndex(), "committed entries are in the log: %d, last %d", index, lastIndex());
        commitIndex = Math.max(commitIndex, index);
    }

    /**
     * The last entry that may be applied. It must be durable, because after a crash the state machine must not be ahead
     * of its log.
     */
    public long maxAppliableIndex() {
        return Math.min(commitIndex, durableIndex);
    }

    public void markApplyingThrough(long index) {
        Invariant.check(index <= maxAppliableIndex(), "only durable, committed entries are applied: %d", index);
        Invariant.check(index >= applyingIndex, "entries are applied in order: %d after %d", index, applyingIndex);
        applyingIndex = index;
    }

    /**
     * The entries {@code from} to {@code through}, limited to {@code sizeBytesMax} but at least one if there is any.
     */
    public List<Entry> entriesUpToSize(long from, long through, int sizeBytesMax) {
        long to = from - 1;
        long sizeBytes = 0;
        while (to < through) {
            sizeBytes += entries.entry(positionOf(to + 1)).sizeBytes();
            if (sizeBytes > sizeBytesMax && to >= from) {
                break;
            }
            to++;
        }
        return entriesBetween(from, to);
    }

    /** The entries {@code from} to {@code to}, both inclusive, as an immutable list. */
    public List<Entry> entriesBetween(long from, long to) {
        if (to < from) {
            return List.of();
        }
        Invariant.check(isInMemory(from) && isInMemory(to), "entries %d to %d are in memory", from, to);
        if (sliceFrom != from || slice.size() != to - from + 1) {
            slice = entries.copy(positionOf(from), positionOf(to + 1));
            sliceFrom = from;
        }
        return slice;
    }

    /** Index of the last membership change in ({@code after}, {@code through}], or 0. The entries are in memory. */
    public long lastChangeIn(long after, long through) {
        for (long index = through; index > Math.max(after, baseIndex); index--) {
            if (entries.entry(positionOf(index)).kind() == EntryKind.CONFIGURATION) {
                return index;
            }
        }
        return 0;
    }

    private int positionOf(long index) {
        return (int) (index - baseIndex - 1);
    }

    private void clearSlice() {
        slice = List.of();
        sliceFrom = 0;
    }
}
