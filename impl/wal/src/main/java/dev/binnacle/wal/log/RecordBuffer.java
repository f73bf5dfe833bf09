package dev.binnacle.wal.log;

import dev.binnacle.raft.Invariant;
import dev.binnacle.wal.format.BufferSizes;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the records of the newest segment, and writes them to its file with one system call. Stores through a
 * mapping would cost a page fault for each few pages, and the sync would have to protect these pages again.
 */
public final class RecordBuffer {
    private static final int BUFFER_BYTES_MAX = 256 << 10;
    private static final byte[] ZEROS = new byte[16];

    private final WalStorage storage;
    private final int capacityBytes;
    private final ByteBuffer buffer;
    private final ByteBuffer zeros;
    private @Nullable PreallocatedFile file;
    private int endZerosBytes;
    private long flushedBytes;

    public RecordBuffer(WalConfig config, WalStorage storage) {
        this.storage = storage;
        this.capacityBytes = Math.min(BufferSizes.choose(BUFFER_BYTES_MAX, 128), config.blockBytes());
        this.buffer = ByteBuffer.allocateDirect(capacityBytes + ZEROS.length);
        this.zeros = ByteBuffer.allocateDirect(config.preallocationBytes());
    }

    /**
     * Closes the previous file, and starts at the first byte of a new one.
     *
     * @param spare the file to reuse, or null
     */
    public void open(Path path, @Nullable SpareFile spare) throws IOException {
        close();
        file = new PreallocatedFile(storage, path, spare, zeros);
        endZerosBytes = 0;
        flushedBytes = 0;
    }

    /** The file has got this name, and a reader that takes zeros for its end. A reused file has none by itself. */
    public void shareAs(Path path) {
        file().onRenamed(path);
        endZerosBytes = ZEROS.length;
    }

    /** Leaves the bytes before {@code offset} to another writer. All records must be flushed. */
    public void skipTo(long offset) {
        Invariant.check(buffer.position() == 0 && offset >= flushedBytes, "a gap comes after all records");
        flushedBytes = offset;
    }

    public void write(RecordHeader header, DirectBuffer payload) throws IOException {
        int payloadBytes = payload.capacity();
        int recordBytes = RecordCodec.recordBytes(payloadBytes);
        if (roomBytes() < recordBytes) {
            flush();
        }
        buffer.put(header.bytes);
        int offset = 0;
        while (payloadBytes - offset > roomBytes()) {
            int partBytes = roomBytes();
            payload.getBytes(offset, buffer, partBytes);
            offset += partBytes;
            flush();
        }
        payload.getBytes(offset, buffer, payloadBytes - offset);
        buffer.put(ZEROS, 0, recordBytes - RecordCodec.HEADER_BYTES - payloadBytes);
    }

    private int roomBytes() {
        return capacityBytes - buffer.position();
    }

    /** @throws LogDamagedException if something else has cut off the file */
    public void flush() throws IOException {
        file().requireWhole();
        int bytes = buffer.position();
        buffer.put(ZEROS, 0, endZerosBytes).flip();
        file().ensureAllocated(flushedBytes + buffer.remaining());
        file().write(buffer, flushedBytes);
        buffer.clear();
        flushedBytes += bytes;
    }

    /** The offset in the file at which the next record begins. */
    public long writtenBytes() {
        return flushedBytes + buffer.position();
    }

    public PreallocatedFile file() {
        Invariant.check(file != null, "a segment has begun");
        return Objects.requireNonNull(file);
    }

    /** Closes the file, without the records that were not flushed. */
    public void close() throws IOException {
        buffer.clear();
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
