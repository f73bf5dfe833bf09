package dev.binnacle.wal.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.format.WalIdentity;
import java.util.List;

/**
 * The content of a log when it was opened.
 *
 * @param hardState the last hard state written, or {@link HardState#INITIAL}
 * @param snapshot the last snapshot recorded; if none, index 0, term 0 and the empty membership
 * @param entries all entries after {@code snapshot.index()}, ascending without gaps
 * @param identity the member that the log belongs to
 */
public record RecoveredLog(HardState hardState, SnapshotMeta snapshot, List<Entry> entries, WalIdentity identity) {
    public RecoveredLog {
        entries = List.copyOf(entries);
    }

    /** Returns the index of the last entry, or of the snapshot if there are no entries. */
    public long lastIndex() {
        return snapshot.index() + entries.size();
    }

    /** Returns the term of the entry at {@code index}, which must lie between the snapshot and the last entry. */
    public long termAt(long index) {
        return index == snapshot.index()
                ? snapshot.term()
                : entries.get((int) (index - snapshot.index() - 1)).term();
    }

    /** Whether the log has this entry, or its snapshot ends with it. */
    public boolean hasEntry(long index, long term) {
        return snapshot.index() <= index && index <= lastIndex() && termAt(index) == term;
    }
}
