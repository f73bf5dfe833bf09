package dev.binnacle.wal.log;

import static java.util.Objects.requireNonNull;

import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.format.WalStorage;
import dev.binnacle.wal.format.WalStorage.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Files in memory. It lists the calls that change or force something, and lets a test fail any call. */
final class MemoryStorage implements WalStorage {
    static final Path DIRECTORY = Path.of("/wal");
    static final WalIdentity IDENTITY = new WalIdentity(0xc1, 0xa1);

    final Map<Path, byte[]> files = new TreeMap<>();
    final Set<Path> directories = new HashSet<>(Set.of(Path.of("/")));

    /** Such as {@code write identity.new 0+95}. */
    final List<String> changes = new ArrayList<>();

    CallHook beforeCall = call -> {};
    boolean isCached = true;
    int readBytesMax = Integer.MAX_VALUE;

    /** Of files and locks. */
    int openCount;

    interface CallHook {
        void run(String call) throws IOException;
    }

    /** Files grow in steps of 2048 bytes. */
    static WalConfig config(long segmentBytes) {
        return new WalConfig(DIRECTORY, IDENTITY, segmentBytes, WalConfig.BLOCK_BYTES_MIN);
    }

    static Path segment(long number) {
        return DIRECTORY.resolve(String.format(Locale.ROOT, "%010d.wal", number));
    }

    /** The name of a file, with segments as {@code 1.wal}. */
    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("^0+", "");
    }

    List<String> names() {
        return files.keySet().stream().map(MemoryStorage::nameOf).toList();
    }

    byte[] bytesOf(Path file) {
        return requireNonNull(files.get(file));
    }

    void fail(String callPrefix, IOException failure) {
        beforeCall = call -> {
            if (call.startsWith(callPrefix)) {
                throw failure;
            }
        };
    }

    private void change(String call) throws IOException {
        beforeCall.run(call);
        changes.add(call);
    }

    private byte[] existing(Path file) throws NoSuchFileException {
        byte[] bytes = files.get(file);
        if (bytes == null) {
            throw new NoSuchFileException(file.toString());
        }
        return bytes;
    }

    @Override
    public StorageFile open(Path file) throws IOException {
        files.putIfAbsent(file, new byte[0]);
        return openReadOnly(file);
    }

    @Override
    public StorageFile openReadOnly(Path file) throws IOException {
        beforeCall.run("open " + nameOf(file));
        existing(file);
        openCount++;
        return new MemoryFile(file);
    }

    @Override
    public void forceDirectoryEntry(Path file) throws IOException {
        change("force entry " + nameOf(file));
    }

    @Override
    public void delete(Path file) throws IOException {
        change("delete " + nameOf(file));
        existing(file);
        files.remove(file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        change("rename " + nameOf(from) + " " + nameOf(to));
        files.put(to, existing(from));
        files.remove(from);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        beforeCall.run("exists " + nameOf(path));
        return files.containsKey(path) || directories.contains(path);
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        change("create " + nameOf(directory));
        directories.add(directory);
    }

    @Override
    public List<Path> list(Path directory) {
        return List.copyOf(files.keySet());
    }

    @Override
    public Closeable lock(Path directory) {
        openCount++;
        return () -> openCount--;
    }

    private final class MemoryFile implements StorageFile {
        private final Path path;

        MemoryFile(Path path) {
            this.path = path;
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            if (source.hasRemaining()) {
                change("write " + nameOf(path) + " " + position + "+" + source.remaining());
                byte[] bytes = Arrays.copyOf(
                        existing(path), Math.max(existing(path).length, (int) position + source.remaining()));
                source.get(bytes, (int) position, source.remaining());
                files.put(path, bytes);
            }
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            beforeCall.run("read " + nameOf(path));
            byte[] bytes = existing(path);
            if (position >= bytes.length) {
                return -1;
            }
            int count = Math.min(readBytesMax, Math.min(target.remaining(), bytes.length - (int) position));
            target.put(bytes, (int) position, count);
            return count;
        }

        @Override
        public void force() throws IOException {
            change("force " + nameOf(path));
        }

        @Override
        public void forceRange(long from, long to) throws IOException {
            change("force " + nameOf(path) + " " + from + ".." + to);
        }

        @Override
        public boolean isCached(long from, long to) {
            return isCached;
        }

        @Override
        public void close() throws IOException {
            openCount--;
            beforeCall.run("close " + nameOf(path));
        }
    }
}
