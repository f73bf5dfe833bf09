package dev.binnacle.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Configurations, records, and the contents of backends as text. */
public final class BackendFixtures {
    private static final int KEPT_ENTRY_COUNT = 500;

    private BackendFixtures() {}

    /** Commits only on request and when the backend closes. */
    public static BackendConfig commitOnFlush() {
        return new BackendConfig(3_600_000, 1_000_000, 3_600_000, 64L << 20, 1 << 20, 60_000);
    }

    /** Commits without waiting for more writes. */
    static BackendConfig commitImmediately() {
        return new BackendConfig(0, 100, 3_600_000, 64L << 20, 1 << 20, 60_000);
    }

    public static Path databaseDirectory(Path directory) {
        return directory.resolve("kv");
    }

    public static MvccKeyValue record(long main, int sub, int valueSizeBytes) {
        byte[] value = new byte[valueSizeBytes];
        for (int i = 0; i < valueSizeBytes; i++) {
            value[i] = (byte) (main * 31 + sub * 7L + i);
        }
        return new MvccKeyValue(
                bytes("key-" + main + "-" + sub), Math.max(1, main - 1), main, 1 + main % 5, value, main % 3);
    }

    static MvccKeyValue tombstone(long main, int sub) {
        return new MvccKeyValue(bytes("key-" + main + "-" + sub), 0, main, 0, new byte[0], 0);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, ISO_8859_1);
    }

    /**
     * Applies log entry {@code index}. Its contents depend only on the index, so the expected state can be computed.
     */
    static void applyEntry(StorageBackend backend, long index) {
        for (int sub = 0; sub <= index % 4; sub++) {
            backend.append(index, sub, record(index, sub, (int) (index % 7 * 700)));
        }
        for (int sub = 0; sub < 4 && index > KEPT_ENTRY_COUNT; sub++) {
            backend.remove(index - KEPT_ENTRY_COUNT, sub);
        }
        backend.put(Table.META, bytes("at"), bytes(Long.toString(index)));
        backend.put(Table.LEASE, bytes("lease-" + index % 50), bytes("granted-" + index));
        backend.delete(Table.LEASE, bytes("lease-" + index * 3 % 50));
        backend.markApplied(index, 1 + index / 1000);
    }

    /** The {@link #contentsOf} a backend after {@link #applyEntry} through {@code index}. */
    static List<String> contentsAfter(long index) {
        ModelBackend model = new ModelBackend();
        // Earlier entries have left nothing.
        for (long each = Math.max(1, index - 2 * KEPT_ENTRY_COUNT); each <= index; each++) {
            applyEntry(model, each);
        }
        return contentsOf(model);
    }

    /** Writes what the {@link #recorded} files contain. */
    static void writeSample(StorageBackend backend) {
        for (int main = 1; main <= 500; main++) {
            backend.append(main, 0, record(main, 0, main % 100 == 0 ? 50_000 : main));
        }
        backend.put(Table.AUTH_ROLES, bytes("role"), new byte[20_000]);
        backend.put(Table.AUTH_USERS, bytes("u".repeat(600)), bytes("a user with a long name"));
        backend.put(Table.AUTH_USERS, bytes("z"), bytes("another user"));
        backend.markApplied(42, 7);
        for (int main = 1; main <= 400; main++) {
            backend.remove(main, 0);
        }
        backend.markApplied(43, 7);
    }

    /** A file that an earlier release has written. */
    static byte[] recorded(String name) throws IOException {
        try (InputStream packed = Objects.requireNonNull(BackendFixtures.class.getResourceAsStream(name + ".gz"));
                InputStream in = new GZIPInputStream(packed)) {
            return in.readAllBytes();
        }
    }

    static Path copyTree(Path source, Path target) throws IOException {
        try (Stream<Path> paths = Files.walk(source)) {
            for (Path path : paths.toList()) {
                Files.copy(path, target.resolve(source.relativize(path)));
            }
        }
        return target;
    }

    /** Sends a snapshot of {@code from} in chunks to {@code receiver}. */
    static ReceivedSnapshot send(RocksBackend from, SnapshotReceiver receiver) throws IOException {
        try (CopyStream copy = from.openSnapshot(bytes("members")).join()) {
            long offset = 0;
            while (!copy.isAtEnd()) {
                offset = receiver.storeChunk(offset, copy.readNBytes(10_000));
            }
            return receiver.finish();
        }
    }

    /** Writes the contents of {@code backend} to {@code file} in the format of etcd. */
    public static Path export(RocksBackend backend, Path file) throws IOException {
        try (CopyStream copy = backend.openEtcdDatabase().join()) {
            Files.copy(copy, file);
            return file;
        }
    }

    /** The complete contents: records by {@code scan} and {@code scanKeys}, tables, and the applied position. */
    public static List<String> contentsOf(StorageBackend backend) {
        List<String> lines = records(backend, 0, Long.MAX_VALUE);
        backend.scanKeys(0, Long.MAX_VALUE, (main, sub, head) -> {
            lines.add("key " + main + "." + sub + " " + text(head.key()) + " " + head.createRevision() + " "
                    + head.version() + " " + head.lease());
            return true;
        });
        for (Table table : Table.values()) {
            backend.forEach(table, (key, value) -> lines.add(table + " " + text(key) + " = " + summary(value)));
        }
        lines.add("applied " + backend.appliedIndex() + " in term " + backend.appliedTerm());
        return lines;
    }

    static List<String> records(StorageBackend backend, long fromMain, long throughMain) {
        List<String> lines = new ArrayList<>();
        backend.scan(fromMain, throughMain, (main, sub, record) -> {
            lines.add(describe(main, sub, record));
            return true;
        });
        return lines;
    }

    static String describe(long main, int sub, @Nullable MvccKeyValue record) {
        return record == null
                ? main + "." + sub + " none"
                : main + "." + sub + " " + text(record.key()) + " " + record.createRevision() + " "
                        + record.modRevision() + " " + record.version() + " " + record.lease() + " = "
                        + summary(record.value());
    }

    /** Values are long and binary, so in full they would make the message of a failure unreadable. */
    private static String summary(byte[] value) {
        CRC32 checksum = new CRC32();
        checksum.update(value);
        return value.length + " bytes, CRC " + Long.toHexString(checksum.getValue());
    }
}
