package dev.binnacle.spec.invariant;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The contents of a log as a value. {@code entries} follow {@code base} without gaps. */
public record LogContents(HardState hardState, SnapshotMeta base, List<Entry> entries) {
    public long lastIndex() {
        return base.index() + entries.size();
    }

    long lastTerm() {
        return entries.isEmpty() ? base.term() : entries.getLast().term();
    }

    /** Whether this entry is in the log or covered by the snapshot. */
    boolean holds(long index, long term) {
        if (index <= base.index()) {
            return true; // only committed entries are covered by a snapshot
        }
        return index <= lastIndex()
                && entries.get((int) (index - base.index() - 1)).term() == term;
    }

    public LogContents with(HardState next) {
        return new LogContents(next, base, entries);
    }

    /** Replaces everything from the index of the first of these entries on. */
    public LogContents with(List<Entry> appended) {
        if (appended.isEmpty()) {
            return this;
        }
        int keptCount = (int) (appended.get(0).index() - base.index() - 1);
        List<Entry> next = new ArrayList<>(entries.subList(0, keptCount));
        next.addAll(appended);
        return new LogContents(hardState, base, next);
    }

    public LogContents compactedTo(SnapshotMeta meta) {
        int droppedCount = (int) (meta.index() - base.index());
        return new LogContents(hardState, meta, List.copyOf(entries.subList(droppedCount, entries.size())));
    }

    public LogContents resetTo(SnapshotMeta meta) {
        return new LogContents(hardState, meta, List.of());
    }

    public boolean isSame(LogContents other) {
        if (!hardState.equals(other.hardState) || !base.equals(other.base) || entries.size() != other.entries.size()) {
            return false;
        }
        for (int i = 0; i < entries.size(); i++) {
            Entry one = entries.get(i);
            Entry otherEntry = other.entries.get(i);
            if (one.index() != otherEntry.index()
                    || one.term() != otherEntry.term()
                    || one.kind() != otherEntry.kind()
                    || !Arrays.equals(one.payload(), otherEntry.payload())) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return hardState + ", " + base + " and entries up to " + lastIndex();
    }
}
