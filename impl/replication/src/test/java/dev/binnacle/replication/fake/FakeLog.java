package dev.binnacle.replication.fake;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.EntryBatch;
import dev.binnacle.wal.log.RecoveredLog;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A log in memory that notes the calls that would reach the disk. */
public final class FakeLog implements WriteAheadLog {
    public final List<String> calls = new ArrayList<>();
    public long writtenBytes;
    public boolean isUnreadable;
    public boolean isPassComplete = true;
    public boolean isClosed;

    /** Runs in each call that writes, and may throw. */
    public Runnable onWrite = () -> {};

    private final WalIdentity identity;
    private final List<Entry> entries;
    private HardState hardState;
    private SnapshotMeta snapshot;

    public FakeLog(WalIdentity identity) {
        this(new RecoveredLog(HardState.INITIAL, new SnapshotMeta(0, 0, Membership.EMPTY), List.of(), identity));
    }

    public FakeLog(RecoveredLog contents) {
        this.identity = contents.identity();
        this.entries = new ArrayList<>(contents.entries());
        this.hardState = contents.hardState();
        this.snapshot = contents.snapshot();
    }

    @Override
    public RecoveredLog recovered() {
        return new RecoveredLog(hardState, snapshot, entries, identity);
    }

    @Override
    public void append(@Nullable HardState newState, EntryBatch batch) {
        calls.add("append");
        onWrite.run();
        hardState = newState == null ? hardState : newState;
        if (!batch.isEmpty()) {
            entries.removeIf(entry -> entry.index() >= batch.index(0));
            entries.addAll(batch.toList());
        }
    }

    @Override
    public void flush() {
        calls.add("flush");
    }

    @Override
    public void force() {
        calls.add("force");
        onWrite.run();
    }

    @Override
    public void recordSnapshot(SnapshotMeta newSnapshot, long deletableThroughIndex) {
        calls.add("snapshot " + newSnapshot.index() + ", delete through " + deletableThroughIndex);
        snapshot = newSnapshot;
        entries.removeIf(entry -> entry.index() <= newSnapshot.index());
    }

    @Override
    public void resetTo(SnapshotMeta newSnapshot) {
        calls.add("reset to " + newSnapshot.index());
        onWrite.run();
        snapshot = newSnapshot;
        entries.clear();
    }

    @Override
    public List<Entry> read(long fromIndex, long throughIndex, int sizeBytesMax) throws IOException {
        requireReadable();
        return entries.stream()
                .filter(entry -> entry.index() >= fromIndex && entry.index() <= throughIndex)
                .toList();
    }

    @Override
    public boolean verifyNext(int sizeBytesMax) throws IOException {
        calls.add("verify");
        requireReadable();
        return isPassComplete;
    }

    private void requireReadable() throws IOException {
        if (isUnreadable) {
            throw new IOException("Input/output error");
        }
    }

    @Override
    public long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public int segmentCount() {
        return 1;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
