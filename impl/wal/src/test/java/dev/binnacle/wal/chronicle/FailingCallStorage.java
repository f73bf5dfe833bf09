package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.format.WalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** The real file system, on which one chosen call fails. */
final class FailingCallStorage implements WalStorage {
    /** The usual errors, as the JDK reports them. */
    enum Fault {
        EACCES("Permission denied"),
        EMFILE("Too many open files"),
        ENOMEM("Cannot allocate memory"),
        EIO("Input/output error"),
        ENOSPC("No space left on device"),
        EDQUOT("Disk quota exceeded"),
        ESTALE("Stale file handle"),
        EROFS("Read-only file system"),
        ENOENT("No such file or directory"),
        /** No error: a read returns zeros. */
        WRONG_BYTES("");

        private final String text;

        Fault(String text) {
            this.text = text;
        }
    }

    private final WalStorage disk = new FaultyStorage().skipForces();
    private Fault fault = Fault.EIO;
    private int callsUntilFault = Integer.MAX_VALUE;

    /** Makes the call with this number fail, counted from 1 and from now. */
    FailingCallStorage failCall(int number, Fault with) {
        callsUntilFault = number;
        fault = with;
        return this;
    }

    boolean hasReachedFault() {
        return callsUntilFault <= 0;
    }

    private Path call(Path path) throws IOException {
        if (--callsUntilFault != 0 || fault == Fault.WRONG_BYTES) {
            return path;
        }
        throw switch (fault) {
            case EACCES -> new AccessDeniedException(path.toString());
            case ENOENT -> new NoSuchFileException(path.toString());
            default -> new FileSystemException(path.toString(), null, fault.text);
        };
    }

    @Override
    public StorageFile open(Path file) throws IOException {
        return new FailingFile(file, disk.open(call(file)));
    }

    @Override
    public StorageFile openReadOnly(Path file) throws IOException {
        return new FailingFile(file, disk.openReadOnly(call(file)));
    }

    @Override
    public void forceDirectoryEntry(Path file) throws IOException {
        disk.forceDirectoryEntry(call(file));
    }

    @Override
    public void delete(Path file) throws IOException {
        disk.delete(call(file));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(call(from), to);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(call(path));
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        disk.createDirectory(call(directory));
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return disk.list(call(directory));
    }

    @Override
    public Closeable lock(Path directory) throws IOException {
        return disk.lock(call(directory));
    }

    private final class FailingFile implements StorageFile {
        private final Path path;
        private final StorageFile file;

        FailingFile(Path path, StorageFile file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            call(path);
            file.write(source, position);
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            call(path);
            int sizeBytes = file.read(target, position);
            if (callsUntilFault == 0 && sizeBytes > 0) {
                target.put(target.position() - sizeBytes, new byte[sizeBytes]);
            }
            return sizeBytes;
        }

        @Override
        public void force() throws IOException {
            call(path);
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
            call(path);
        }
    }
}
