package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.WalStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The real file system with simulated power loss. It keeps a copy of each file from its last force, and of the names in
 * the directory from theirs, and can write a state that a power loss may leave. It reads the files for that, so it also
 * covers writes through mappings.
 *
 * <p>After a power loss, each 512-byte sector, each length and each directory entry has either its value at the last
 * force or its current value. Renames are atomic. For speed, no file is really forced.
 */
final class PowerLossStorage extends DelegatingStorage {
    private static final int SECTOR_BYTES = 512;

    private final WalStorage delegate = new FileSystemStorage();
    private final Path directory;
    private final Map<String, Integer> fileIds = new HashMap<>(); // by inode; needed because inodes are reused
    private final Map<Integer, byte[]> durableContents = new HashMap<>();
    private Map<String, Integer> durableNames = new TreeMap<>();
    private int fileCount;
    private int operationsLeft = Integer.MAX_VALUE;

    /** @param directory the directory of the log; power loss affects only its files */
    PowerLossStorage(Path directory) {
        this.directory = directory;
    }

    /** Makes all operations that change something fail after {@code operations} more of them. */
    void losePowerAfter(int operations) {
        operationsLeft = operations;
    }

    private void countOperation() throws IOException {
        if (operationsLeft-- <= 0) {
            operationsLeft = 0;
            throw new IOException("the power is off");
        }
    }

    @Override
    public StorageFile open(Path path) throws IOException {
        countOperation();
        StorageFile file = delegate.open(path);
        int number = fileId(path);
        return new StorageFile() {
            private Path name = path;

            @Override
            public void write(ByteBuffer source, long position) throws IOException {
                countOperation();
                file.write(source, position);
            }

            @Override
            public int read(ByteBuffer target, long position) throws IOException {
                return file.read(target, position);
            }

            @Override
            public void force() throws IOException {
                countOperation();
                durableContents.put(number, content());
            }

            @Override
            public void forceRange(long from, long to) throws IOException {
                countOperation();
                byte[] durable = Objects.requireNonNull(durableContents.get(number));
                System.arraycopy(content(), (int) from, durable, (int) from, (int) (to - from));
            }

            private byte[] content() throws IOException {
                if (!Files.exists(name)) {
                    name = Path.of(name.toString().replace(".precreated", ".cq4")); // Chronicle has renamed it
                }
                return Files.readAllBytes(name);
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

    @Override
    public void forceDirectoryEntry(Path file) throws IOException {
        countOperation();
        durableNames = names();
    }

    @Override
    public void delete(Path file) throws IOException {
        countOperation();
        fileIds.remove(inode(file));
        delegate.delete(file);
    }

    Path directory() {
        return directory;
    }

    /** Treats the current content of the directory as durable, as after a start of the machine. */
    void markAllDurable() throws IOException {
        durableNames = names();
        for (Map.Entry<String, Integer> name : durableNames.entrySet()) {
            durableContents.put(name.getValue(), Files.readAllBytes(directory.resolve(name.getKey())));
        }
    }

    /** Writes to {@code target} a random state that a power loss at this moment may leave. */
    void writePossibleCrashState(Path target, Random random) {
        try {
            Files.createDirectories(target);
            Map<String, Integer> names = names();
            Set<Integer> files = new TreeSet<>(names.values());
            files.addAll(durableNames.values());
            for (int file : files) {
                byte[] content = mix(durableContents.get(file), currentContent(file, names), random);
                for (Map.Entry<String, Integer> name : (random.nextBoolean() ? names : durableNames).entrySet()) {
                    if (name.getValue() == file) {
                        Files.write(target.resolve(name.getKey()), content);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] currentContent(int file, Map<String, Integer> names) throws IOException {
        for (Map.Entry<String, Integer> name : names.entrySet()) {
            if (name.getValue() == file) {
                return Files.readAllBytes(directory.resolve(name.getKey()));
            }
        }
        return durableContents.getOrDefault(file, new byte[0]); // deleted
    }

    private static byte[] mix(byte @Nullable [] durable, byte[] now, Random random) {
        byte[] before = durable == null ? new byte[0] : durable;
        byte[] mixed = Arrays.copyOf(before, random.nextBoolean() ? before.length : now.length);
        int newSectorsOfFour = random.nextInt(5); // how many of four sectors have their new content, on average
        for (int from = 0; from < Math.min(mixed.length, now.length); from += SECTOR_BYTES) {
            if (random.nextInt(4) < newSectorsOfFour) {
                System.arraycopy(
                        now, from, mixed, from, Math.min(SECTOR_BYTES, Math.min(mixed.length, now.length) - from));
            }
        }
        return mixed;
    }

    private Map<String, Integer> names() throws IOException {
        Map<String, Integer> names = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = String.valueOf(file.getFileName());
                if (!name.equals("LOCK")) {
                    names.put(name, fileId(file));
                }
            }
        }
        return names;
    }

    private int fileId(Path file) throws IOException {
        return fileIds.computeIfAbsent(inode(file), inode -> fileCount++);
    }

    private static String inode(Path file) throws IOException {
        return String.valueOf(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    }
}
