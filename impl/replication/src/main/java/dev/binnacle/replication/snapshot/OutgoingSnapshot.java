package dev.binnacle.replication.snapshot;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.statemachine.storage.CopyStream;
import java.io.IOException;

/** The snapshot that one follower receives. Not thread-safe. */
final class OutgoingSnapshot implements AutoCloseable {
    private final SnapshotMeta meta;
    private final CopyStream copy;
    private long position;
    private Chunk last = new Chunk(-1, new byte[0], false);
    private final long startNs;
    private long lastReadNs;
    private boolean isComplete;

    /** The follower may request a chunk again, because the chunk or the reply was lost. */
    private record Chunk(long offset, byte[] bytes, boolean isLast) {}

    OutgoingSnapshot(SnapshotMeta meta, CopyStream copy, long nowNs) {
        this.startNs = nowNs;
        this.lastReadNs = nowNs;
        this.meta = meta;
        this.copy = copy;
    }

    long index() {
        return meta.index();
    }

    long lastReadNs() {
        return lastReadNs;
    }

    /** When the transfer began. */
    long startNs() {
        return startNs;
    }

    /** Whether the last chunk was read. */
    boolean isComplete() {
        return isComplete;
    }

    /** Reads the chunk that {@code request} names, or the first one if it names another snapshot. */
    Input.SnapshotChunkRead read(Output.ReadSnapshotChunk request, long nowNs) throws IOException {
        lastReadNs = nowNs;
        long offset = request.snapshotIndex() == meta.index() ? request.offset() : 0;
        if (offset != last.offset) {
            last = read(offset, request.sizeBytesMax());
        }
        isComplete |= last.isLast;
        return new Input.SnapshotChunkRead(request.followerId(), meta, offset, last.bytes, last.isLast);
    }

    private Chunk read(long offset, int sizeBytesMax) throws IOException {
        if (offset < position) {
            copy.rewind();
            position = 0;
        }
        copy.skipNBytes(offset - position);
        byte[] bytes = copy.readNBytes(sizeBytesMax);
        position = offset + bytes.length;
        return new Chunk(offset, bytes, copy.isAtEnd());
    }

    @Override
    public void close() {
        copy.close();
    }
}
