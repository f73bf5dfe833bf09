package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The real file system with faults that a test can switch on. Limits and counters apply to all files together. */
final class FaultyStorage extends DelegatingStorage {
    private final WalStorage delegate = new FileSystemStorage();
    private long freeBytes = Long.MAX_VALUE;
    private boolean failsForces;
    private boolean skipsForces;
    private boolean failsDirectoryForces;
    private boolean copiesOnWrite;
    private int forceCount;
    private final List<Path> forcedEntries = new ArrayList<>();

    /** Makes the disk full after {@code bytes} more bytes were written. */
    void fillUpAfter(long bytes) {
        freeBytes = bytes;
    }

    /** Makes written zeros reserve no space. */
    FaultyStorage copyOnWrite() {
        copiesOnWrite = true;
        return this;
    }

    @Override
    public boolean reservesSpace(Path directory) {
        return !copiesOnWrite;
    }

    /** Makes forces return without effect. This saves most of the time of tests that only restart the process. */
    FaultyStorage skipForces() {
        skipsForces = true;
        return this;
    }

    void failForces(boolean fails) {
        failsForces = fails;
    }

    void failDirectoryForces(boolean fails) {
        failsDirectoryForces = fails;
    }

    /** Returns how many times any file was forced. */
    int forceCount() {
        return forceCount;
    }

    @Override
    public StorageFile open(Path path) throws IOException {
        StorageFile file = delegate.open(path);
        return new StorageFile() {
            @Override
            public void write(ByteBuffer source, long position) throws IOException {
                if (source.remaining() > freeBytes) {
                    throw new IOException("No space left on device");
                }
                freeBytes -= source.remaining();
                file.write(source, position);
            }

            @Override
            public int read(ByteBuffer target, long position) throws IOException {
                return file.read(target, position);
            }

            @Override
            public void force() throws IOException {
                forceCount++;
                if (failsForces) {
                    throw new IOException("Input/output error");
                }
                if (!skipsForces) {
                    file.force();
                }
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public StorageFile openReadOnly(Path file) throws IOException {
        return delegate.openReadOnly(file);
    }

    /** Files and directories whose directory entries were forced, in order. */
    List<Path> forcedEntries() {
        return forcedEntries;
    }

    @Override
    public void forceDirectoryEntry(Path file) throws IOException {
        forcedEntries.add(file);
        if (failsDirectoryForces) {
            throw new IOException("Input/output error");
        }
        if (!skipsForces) {
            delegate.forceDirectoryEntry(file);
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        delegate.delete(file);
    }
}
