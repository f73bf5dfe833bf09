package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataFileReaderTest {
    private static final long SEED = Seeds.of(7);
    private static final int DAMAGED_FILES = 300;

    @TempDir
    Path directory;

    private Path dataFile;
    private List<String> exported;

    @BeforeEach
    void write_a_database() throws IOException {
        Path database = BackendFixtures.databaseDirectory(directory);
        dataFile = Files.write(directory.resolve("copy.mdb"), BackendFixtures.recorded("format-1.mdb"));
        try (RocksBackend backend = RocksBackend.open(database, commitOnFlush())) {
            BackendFixtures.writeSample(backend);
            Path copy = BackendFixtures.export(backend, directory.resolve("copy.db"));
            try (BoltReader reader = new BoltReader(copy, Files.size(copy))) {
                exported = contentsOf(reader);
            }
        }
    }

    private static List<String> contentsOf(BucketSource source) throws IOException {
        List<String> entries = new ArrayList<>();
        List<String> buckets = new ArrayList<>(List.of(EtcdRecordCodec.RECORDS));
        Table.REPLICATED.stream().map(Table::bucket).forEach(buckets::add);
        for (String bucket : buckets) {
            source.forEach(
                    bucket, (key, value) -> entries.add(bucket + " " + hex(key) + " = " + Arrays.hashCode(value)));
        }
        return entries;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    @AfterEach
    void all_files_are_closed() throws IOException {
        assertThat(OpenFiles.below(directory)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv", "kv/data.mdb", "copy.mdb"})
    void a_database_of_either_format_has_the_same_contents_as_a_snapshot(String name) throws IOException {
        assertThat(DataFileReader.accepts(directory.resolve(name))).isTrue();
        try (DataFileReader reader = DataFileReader.open(directory.resolve(name))) {
            assertThat(contentsOf(reader)).hasSizeGreaterThan(100).isEqualTo(exported);
        }
    }

    @Test
    void the_file_of_a_running_member_is_refused() {
        try (RocksBackend running = RocksBackend.open(BackendFixtures.databaseDirectory(directory), commitOnFlush())) {
            assertThatThrownBy(() -> DataFileReader.open(directory.resolve("kv")))
                    .hasMessage("its member is running: use 'etcdctl snapshot save', or stop the member first");
            assertThat(running.appliedIndex()).isEqualTo(43);
        }
    }

    @Test
    void a_damaged_file_is_read_correctly_or_refused() throws IOException {
        Random random = new Random(SEED);
        byte[] whole = Files.readAllBytes(dataFile);
        Path damagedFile = directory.resolve("damaged.mdb");
        int refusedCount = 0;
        for (int file = 0; file < DAMAGED_FILES; file++) {
            byte[] damaged = whole.clone();
            // Half of the changes hit the start of a page, where its structure is described.
            int page = random.nextInt(damaged.length / 4096) * 4096;
            int offset = page + (random.nextBoolean() ? random.nextInt(160) : random.nextInt(4096));
            damaged[offset] ^= (byte) (1 << random.nextInt(8));
            Files.write(damagedFile, damaged);
            try (DataFileReader reader = DataFileReader.open(damagedFile)) {
                assertThat(contentsOf(reader)).as("bit flip at %d", offset).isEqualTo(exported);
            } catch (IOException e) {
                assertThat(e).hasMessageStartingWith("it is ");
                refusedCount++;
            }
        }
        assertThat(refusedCount).isGreaterThan(DAMAGED_FILES / 10);
    }

    @Test
    void a_truncated_file_is_refused() throws IOException {
        byte[] whole = Files.readAllBytes(dataFile);
        Files.write(dataFile, Arrays.copyOf(whole, whole.length / 2));

        try (DataFileReader reader = DataFileReader.open(dataFile)) {
            assertThatThrownBy(() -> contentsOf(reader)).hasMessageStartingWith("it is truncated: it has ");
        }
    }
}
