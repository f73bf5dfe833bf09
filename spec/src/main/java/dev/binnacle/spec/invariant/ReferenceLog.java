package dev.binnacle.spec.invariant;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;

/**
 * The log that a member has in memory, rebuilt from its Persist requests. It is independent of the core's own log,
 * which it is compared with.
 */
public final class ReferenceLog {
    static final long UNKNOWN_TERM = -1;

    private final long baseIndex;
    private final long baseTerm;
    private final List<Entry> entries;

    public ReferenceLog(SnapshotMeta base, List<Entry> entries) {
        this.baseIndex = base.index();
        this.baseTerm = base.term();
        this.entries = new ArrayList<>(entries);
    }

    public long baseIndex() {
        return baseIndex;
    }

    public long lastIndex() {
        return baseIndex + entries.size();
    }

    public long termAt(long index) {
        if (index == baseIndex) {
            return baseTerm;
        }
        return index > baseIndex && index <= lastIndex() ? entryAt(index).term() : UNKNOWN_TERM;
    }

    Entry entryAt(long index) {
        return entries.get((int) (index - baseIndex - 1));
    }

    public void append(List<Entry> appended) {
        if (appended.isEmpty()) {
            return;
        }
        int position = (int) (appended.get(0).index() - baseIndex - 1);
        entries.subList(position, entries.size()).clear();
        entries.addAll(appended);
    }
}
