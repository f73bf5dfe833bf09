package dev.binnacle.replication.fake;

import dev.binnacle.raft.Membership;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.IOException;

/** Counts the bytes of a snapshot. Whatever they are, they give the database {@link #contents}. */
public final class FakeReceiver implements SnapshotReceiver {
    public AppliedState contents = AppliedState.EMPTY;
    public long statedSizeBytes;
    public long freeBytes = Long.MAX_VALUE;
    public long receivedBytes;
    public int discardCount;
    public boolean isClosed;

    /** A whole database from the leader. */
    public record Received(AppliedState contents) implements ReceivedSnapshot {
        @Override
        public LogPosition applied() {
            return new LogPosition(contents.index(), contents.term());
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
    public byte[] header() {
        return MembershipCodec.encode(Membership.EMPTY, statedSizeBytes);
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
