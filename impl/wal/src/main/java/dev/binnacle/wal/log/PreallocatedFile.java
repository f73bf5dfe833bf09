package dev.binnacle.wal.log;

import dev.binnacle.wal.format.BufferSizes;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The file of the active segment, filled with zeros some distance ahead of its last record. On a full disk, writing the
 * zeros fails with an ordinary exception, whereas a store to an unallocated mapped page would raise SIGBUS. A force is
 * also cheaper when it adds no blocks to the file.
 *
 * <p>A reused file has its blocks already. It gets zeros only where its pages have left the cache: a write to a part
 * of such a page would wait for the disk to read it.
 */
public final class PreallocatedFile implements Closeable {
    /**
     * Zeros are written in steps of this size. Linux caches each such write in one unit (a folio), and a store through
     * a mapping marks the whole unit dirty. With units of 1 MiB, the force of one entry takes eight times as long. With
     * units of one page, large entries take half as much CPU time again, because the kernel works once for each unit.
     */
    private static final int WRITE_BYTES = 16 << 10;

    private final WalStorage storage;
    private final WalStorage.StorageFile file;
    private final ByteBuffer zeros;
    private final ByteBuffer lastByte = ByteBuffer.allocateDirect(1);
    private Path path;
    private long allocatedBytes;
    private long reusedBytes;
    private boolean needsWholeForce = true;
    private boolean isDirectoryEntryDurable;

    /**
     * Creates the file and allocates its first step.
     *
     * @param spare becomes the file, with its old content; null for a new file
     * @param zeros a buffer of zeros; its capacity is the size of one allocation step
     */
    public PreallocatedFile(WalStorage storage, Path path, @Nullable SpareFile spare, ByteBuffer zeros)
            throws IOException {
        if (spare != null) {
            storage.rename(spare.path(), path);
        }
        this.storage = storage;
        this.path = path;
        this.file = storage.open(path);
        this.zeros = zeros;
        try {
            if (spare != null && hasBytes(spare.reusableBytes())) {
                reusedBytes = spare.reusableBytes();
            }
            ensureAllocated(zeros.capacity());
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Allocates the file at least up to {@code endBytes} and leaves bytes that are already allocated unchanged. */
    public void ensureAllocated(long endBytes) throws IOException {
        while (allocatedBytes < endBytes) {
            long stepEnd = allocatedBytes + zeros.capacity();
            if (stepEnd > reusedBytes || !file.isCached(allocatedBytes, stepEnd)) {
                writeZeros(allocatedBytes, stepEnd);
            }
            allocatedBytes = stepEnd;
        }
    }

    /** Overwrites the old content in the first {@code bytes} of a reused file with zeros. */
    public void clearHead(int bytes) throws IOException {
        writeZeros(0, Math.min(bytes, reusedBytes));
    }

    private void writeZeros(long from, long to) throws IOException {
        needsWholeForce = true;
        int bytesMax = Math.min(BufferSizes.choose(WRITE_BYTES, 1000), zeros.capacity());
        for (long offset = from; offset < to; offset += bytesMax) {
            file.write(zeros.clear().limit((int) Math.min(bytesMax, to - offset)), offset);
        }
    }

    /** The length of the part of the file that has blocks on the disk. */
    long reusableBytes() {
        return Math.max(allocatedBytes, reusedBytes);
    }

    long allocatedBytes() {
        return allocatedBytes;
    }

    void onRenamed(Path newPath) {
        path = newPath;
    }

    /** A write would hide that the file was cut off, and a store through a mapping could end the process (SIGBUS). */
    void requireWhole() throws IOException {
        if (isTruncated()) {
            throw new LogDamagedException(path, "was cut off while the log was open");
        }
    }

    boolean isTruncated() throws IOException {
        for (int look = 0; look < 2; look++) {
            if (hasBytes(allocatedBytes)) {
                return false;
            }
        }
        return true;
    }

    private boolean hasBytes(long count) throws IOException {
        return file.read(lastByte.clear(), count - 1) >= 0;
    }

    public void write(ByteBuffer source, long position) throws IOException {
        file.write(source, position);
    }

    /**
     * Forces at least the given bytes. New zeros are forced with them, so that later calls add no blocks to the file.
     */
    public void forceRange(long from, long to) throws IOException {
        if (needsWholeForce) {
            force();
        } else {
            file.forceRange(from, to);
        }
    }

    public void force() throws IOException {
        file.force();
        needsWholeForce = false;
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
