package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.backend.bolt.LiveBoltReader;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code impl/system-tests/run backup} checks such a file with etcd's own tools. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EtcdDatabaseEncoderTest {
    private static final int RECORDS = 20_000;

    @TempDir
    Path directory;

    private RocksBackend backend;

    @BeforeEach
    void open() {
        backend = RocksBackend.open(BackendFixtures.databaseDirectory(directory), commitOnFlush());
    }

    @AfterEach
    void close() {
        backend.close();
    }

    private static MvccKeyValue put(long revision, byte[] value) {
        return new MvccKeyValue(bytes("key" + revision), revision, revision, 1, value, 0);
    }

    private List<String> bucket(Path file, String bucket) throws IOException {
        List<String> entries = new ArrayList<>();
        try (BoltReader reader = new BoltReader(file, Files.size(file))) {
            reader.forEach(bucket, (key, value) -> entries.add(hex(key) + "=" + hex(value)));
        }
        return entries;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void small_and_large_records_are_exported_in_order() throws IOException {
        List<String> expected = new ArrayList<>();
        for (long revision = 2; revision < RECORDS; revision++) {
            MvccKeyValue record = put(revision, new byte[revision % 1000 == 0 ? 30_000 : (int) (revision % 50)]);
            backend.append(revision, 0, record);
            expected.add(hex(EtcdRecordCodec.revisionKey(revision, 0, false)) + "="
                    + hex(EtcdRecordCodec.encodeKeyValue(record)));
        }
        backend.append(RECORDS, 0, put(RECORDS, bytes("kept")));
        backend.append(RECORDS, 1, new MvccKeyValue(bytes("gone"), 0, RECORDS, 0, new byte[0], 0));
        expected.add(hex(EtcdRecordCodec.revisionKey(RECORDS, 0, false)) + "="
                + hex(EtcdRecordCodec.encodeKeyValue(put(RECORDS, bytes("kept")))));
        expected.add(hex(EtcdRecordCodec.revisionKey(RECORDS, 1, true)) + "="
                + hex(EtcdRecordCodec.encodeKeyValue(new MvccKeyValue(bytes("gone"), 0, RECORDS, 0, new byte[0], 0))));
        backend.markApplied(42, 7);

        Path copy = BackendFixtures.export(backend, directory.resolve("copy.db"));
        List<String> readInParts = new ArrayList<>();
        new LiveBoltReader(copy).forEach("key", (key, value) -> readInParts.add(hex(key) + "=" + hex(value)));

        assertThat(bucket(copy, "key")).isEqualTo(expected);
        assertThat(readInParts).isEqualTo(expected);
    }

    @Test
    void tables_become_buckets_with_the_applied_index_and_no_version() throws IOException {
        backend.put(Table.AUTH_USERS, bytes("root"), bytes("password"));
        backend.put(Table.CLUSTER, bytes("clusterVersion"), bytes("3.7.0"));
        backend.markApplied(42, 7);

        Path copy = BackendFixtures.export(backend, directory.resolve("copy.db"));

        assertThat(bucket(copy, "authUsers")).containsExactly(hex(bytes("root")) + "=" + hex(bytes("password")));
        assertThat(bucket(copy, "lease")).isEmpty();
        assertThat(bucket(copy, "cluster")).isEmpty();
        assertThat(bucket(copy, "meta"))
                .containsExactly(
                        hex(bytes("consistent_index")) + "=000000000000002a", hex(bytes("term")) + "=0000000000000007");
    }

    @Test
    void the_size_is_known_before_the_first_byte_and_no_file_is_written() throws IOException {
        for (long revision = 2; revision < 1000; revision++) {
            backend.append(revision, 0, put(revision, bytes("value")));
        }
        backend.markApplied(1, 1);
        String[] filesBefore =
                BackendFixtures.databaseDirectory(directory).toFile().list();

        try (CopyStream copy = backend.openEtcdDatabase().join()) {
            assertThat(copy.readNBytes(50_000)).hasSize(50_000);
            assertThat(BackendFixtures.databaseDirectory(directory).toFile().list())
                    .containsExactlyInAnyOrder(filesBefore);
            assertThat(copy.readAllBytes()).hasSize((int) copy.sizeBytes() - 50_000);
        }
    }

    @Test
    void the_reader_refuses_a_damaged_or_truncated_file() throws IOException {
        for (long revision = 2; revision < 1000; revision++) {
            backend.append(revision, 0, put(revision, bytes("value")));
        }
        backend.markApplied(1, 1);
        Path copy = BackendFixtures.export(backend, directory.resolve("copy.db"));

        assertThatThrownBy(() -> new BoltReader(copy, Files.size(copy) - 1)).hasMessageStartingWith("it is truncated");
        try (RandomAccessFile file = new RandomAccessFile(copy.toFile(), "rw")) {
            file.seek(4 * 4096L);
            file.writeLong(-1);
        }
        assertThatThrownBy(() -> bucket(copy, "key")).hasMessageStartingWith("it is damaged");
        Path text = Files.writeString(directory.resolve("text"), "no database ".repeat(1000));
        assertThatThrownBy(() -> new BoltReader(text, 12_000)).hasMessageStartingWith("it is not a bbolt database");
    }
}
