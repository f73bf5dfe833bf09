package dev.binnacle.wal.disk;

import dev.binnacle.wal.format.DirectoryLocks;
import dev.binnacle.wal.format.WalStorage;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Accesses the file system of the machine. */
public final class FileSystemStorage implements WalStorage {
    /** File systems known to overwrite the blocks of a file in place, unlike btrfs or ZFS. */
    private static final Set<String> IN_PLACE_FILE_SYSTEMS = Set.of("ext2", "ext3", "ext4", "xfs", "tmpfs");

    /** The log has every value that clients have written. */
    static final FileAttribute<?>[] OWNER_ONLY_FILE = mode("rw-------");

    private static final FileAttribute<?>[] OWNER_ONLY_DIRECTORY = mode("rwx------");

    private static final int WAITING_FILES_MAX = 8;

    /** Its thread ends when it has no work. */
    private static final Executor CLOSER = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MILLISECONDS,
            new ArrayBlockingQueue<>(WAITING_FILES_MAX),
            task -> new Thread(task, "wal-delete"),
            new ThreadPoolExecutor.CallerRunsPolicy());

    private final DirectoryLocks locks;

    /** Takes no locks. */
    public FileSystemStorage() {
        this(DirectoryLocks.NONE);
    }

    public FileSystemStorage(DirectoryLocks locks) {
        this.locks = locks;
    }

    private static boolean hasPosix() {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    }

    private static FileAttribute<?>[] mode(String permissions) {
        return hasPosix()
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    @Override
    public StorageFile open(Path file) throws IOException {
        return new ChannelFile(FileChannel.open(
                file,
                Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE),
                OWNER_ONLY_FILE));
    }

    @Override
    public StorageFile openReadOnly(Path file) throws IOException {
        return new ChannelFile(FileChannel.open(file, StandardOpenOption.READ));
    }

    @Override
    public StorageFile openUncached(Path file) throws IOException {
        Optional<StorageFile> uncached = UncachedFile.open(file);
        return uncached.isPresent() ? uncached.get() : openReadOnly(file);
    }

    @Override
    public void forceDirectoryEntry(Path file) throws IOException {
        if (!hasPosix()) {
            return; // Java cannot open a directory on Windows
        }
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file is in a directory");
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public boolean reservesSpace(Path directory) throws IOException {
        try {
            return IN_PLACE_FILE_SYSTEMS.contains(Files.getFileStore(directory).type());
        } catch (IOException e) {
            return false; // the mount is not visible, as in a changed root directory
        }
    }

    /**
     * The kernel frees the pages of a deleted file when it is closed. For a segment that takes longer than many syncs,
     * so another thread does it.
     */
    @Override
    public void delete(Path file) throws IOException {
        FileChannel open = FileChannel.open(file, StandardOpenOption.READ);
        try {
            Files.delete(file);
        } finally {
            CLOSER.execute(() -> CloseHelper.quietClose(open));
        }
    }

    /** The group keeps its access: Kubernetes grants it in order to hand a volume to another user. */
    @Override
    public void makePrivate(Path file) {
        try {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            if (permissions.removeAll(PosixFilePermissions.fromString("------rwx"))) {
                Files.setPosixFilePermissions(file, permissions);
            }
        } catch (IOException | UnsupportedOperationException e) {
            return; // a file of another owner, or a file system without modes, must not prevent a start
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        boolean isFoundAtOnce = isFound(path);
        return isFoundAtOnce || isFound(path); // "no such file" counts only when it is seen twice
    }

    /**
     * {@link Files#exists} would also return false if the call fails, and {@link Files#readAttributes} turns "Not a
     * directory" into "no such file".
     */
    private static boolean isFound(Path path) throws IOException {
        return path.getFileSystem().provider().readAttributesIfExists(path, BasicFileAttributes.class) != null;
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        Files.createDirectories(directory, OWNER_ONLY_DIRECTORY);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public Closeable lock(Path directory) throws IOException {
        return locks.lock(directory);
    }

    static final class ChannelFile implements StorageFile {
        private final FileChannel channel;
        private @Nullable MappedByteBuffer mapping; // only for msync and mincore; it is never read or written

        ChannelFile(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            long offset = position;
            while (source.hasRemaining()) {
                offset += channel.write(source, offset);
            }
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return channel.read(target, position);
        }

        /**
         * Calls fdatasync, which covers the file's length and all of its dirty pages, including those of mappings.
         * Chronicle's own sync covers only the currently mapped block, and by default it does not wait.
         */
        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        /** Calls msync, which on Linux is fdatasync for a range, whatever mapping has changed its pages. */
        @Override
        public void forceRange(long from, long to) throws IOException {
            try {
                mappingThrough(to).force(Math.toIntExact(from), Math.toIntExact(to - from));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        @Override
        public boolean isCached(long from, long to) throws IOException {
            MappedByteBuffer whole = mappingThrough(to);
            return to <= whole.capacity()
                    && whole.slice(Math.toIntExact(from), Math.toIntExact(to - from))
                            .isLoaded();
        }

        private MappedByteBuffer mappingThrough(long end) throws IOException {
            if (mapping == null || mapping.capacity() < end) {
                unmap();
                mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
            }
            return mapping;
        }

        private void unmap() {
            if (mapping != null) {
                BufferUtil.free(mapping);
                mapping = null;
            }
        }

        @Override
        public void close() throws IOException {
            unmap();
            channel.close();
        }
    }
}
