package dev.binnacle.node.fake;

import dev.binnacle.backend.ReceivedSnapshot;
import dev.binnacle.backend.SnapshotReceiver;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.snapshot.SnapshotHeader;
import dev.binnacle.datadir.MembershipCodec;
import dev.binnacle.raft.Membership;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;

/** Counts the bytes of a snapshot. Whatever they are, they give the database {@link #contents}. */
public final class FakeReceiver implements SnapshotReceiver {
    public final MemoryBackend contents = new MemoryBackend();
    public long statedSizeBytes;
    public long freeBytes = Long.MAX_VALUE;
    public long receivedBytes;
    public int discardCount;
    public boolean isClosed;

    /** A whole database from the leader. */
    public record Received(MemoryBackend contents) implements ReceivedSnapshot {
        @Override
        public AppliedPosition applied() {
            return new AppliedPosition(contents.appliedIndex(), contents.appliedTerm(), 0);
        }
    }

    @Override
    public long storeChunk(long offset, byte[] bytes) {
        if (offset == 0 || offset == receivedBytes) {
            receivedBytes = offset + bytes.length;
        }
        return receivedBytes;
    }

    @Override
    public SnapshotHeader header() {
        return new SnapshotHeader(finish().applied(), MembershipCodec.encode(Membership.EMPTY, statedSizeBytes));
    }

    @Override
    public void requireSpace(long sizeBytes) throws IOException {
        if (sizeBytes > freeBytes) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public ReceivedSnapshot finish() {
        return new Received(contents);
    }

    @Override
    public void discard() {
        receivedBytes = 0;
        discardCount++;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
