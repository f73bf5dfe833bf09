package dev.binnacle.wal.log;

import dev.binnacle.wal.format.WalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The file of the active segment, filled with zeros some distance ahead of its last record. On a full disk, writing the
 * zeros fails with an ordinary exception, whereas a store to an unallocated mapped page would raise SIGBUS. A force is
 * also cheaper when it adds no blocks to the file.
 */
public final class PreallocatedFile implements Closeable {
    /**
     * Zeros are written in small steps. Linux caches one large write in one large folio, and a store through a mapping
     * then marks the whole folio dirty. Each force would write 1 MiB instead of one page, at eight times the latency.
     */
    private static final int WRITE_BYTES = 4 << 10;

    private final WalStorage storage;
    private final Path path;
    private final WalStorage.StorageFile file;
    private final ByteBuffer zeros;
    private final ByteBuffer lastByte = ByteBuffer.allocateDirect(1);
    private long allocatedBytes;
    private long forcedSizeBytes;
    private boolean isDirectoryEntryDurable;

    /**
     * Creates the file and allocates its first step.
     *
     * @param zeros a buffer of zeros; its capacity is the size of one allocation step
     */
    public PreallocatedFile(WalStorage storage, Path path, ByteBuffer zeros) throws IOException {
        this.storage = storage;
        this.path = path;
        this.file = storage.open(path);
        this.zeros = zeros;
        try {
            ensureAllocated(zeros.capacity());
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Allocates the file at least up to {@code endBytes} and leaves bytes that are already allocated unchanged. */
    public void ensureAllocated(long endBytes) throws IOException {
        while (allocatedBytes < endBytes) {
            for (int offset = 0; offset < zeros.capacity(); offset += WRITE_BYTES) {
                zeros.limit(Math.min(offset + WRITE_BYTES, zeros.capacity())).position(offset);
                file.write(zeros, allocatedBytes + offset);
            }
            allocatedBytes += zeros.capacity();
        }
    }

    long allocatedBytes() {
        return allocatedBytes;
    }

    /** Whether something else has cut off the file. A store through a mapping could then end the process (SIGBUS). */
    boolean isTruncated() throws IOException {
        for (int look = 0; look < 2; look++) {
            if (file.read(lastByte.clear(), allocatedBytes - 1) >= 0) {
                return false;
            }
        }
        return true;
    }

    public void write(ByteBuffer source, long position) throws IOException {
        file.write(source, position);
    }

    /**
     * Forces at least the given bytes. New zeros are forced with them, so that later calls add no blocks to the file.
     */
    public void forceRange(long from, long to) throws IOException {
        if (forcedSizeBytes < allocatedBytes) {
            force();
        } else {
            file.forceRange(from, to);
        }
    }

    public void force() throws IOException {
        file.force();
        forcedSizeBytes = allocatedBytes;
        if (!isDirectoryEntryDurable) {
            storage.forceDirectoryEntry(path);
            isDirectoryEntryDurable = true;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
