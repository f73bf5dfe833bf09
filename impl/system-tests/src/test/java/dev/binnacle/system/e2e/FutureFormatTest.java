package dev.binnacle.system.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.cli.Main;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.history.HistoryReader;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.StorageOpener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;

/**
 * Gives each reader a file as a later release might write it. The reader must refuse it, change no file, and not report
 * damage, after which a member would set its data aside. The readers of backups, runs and records of the log have such
 * tests in their modules.
 */
@EnabledOnOs(OS.LINUX)
@Isolated("the commands replace the log of the JVM, from which other tests learn that their members are ready")
@Tag("full")
class FutureFormatTest {
    /** The footer of a table file of RocksDB ends with the version of its format and a magic number. */
    private static final int TABLE_VERSION_FROM_END = Integer.BYTES + Long.BYTES;

    @TempDir
    Path directory = Path.of("set by JUnit");

    private MemberConfig config() throws ConfigException {
        return ConfigLoader.load(Map.of("data-dir", directory.toString()), Map.of())
                .config();
    }

    private StorageOpener<DurableBackend> opener() throws ConfigException {
        return new StorageOpener<>(config().replica(), new StoreFiles(config()), new SplittableRandom(1));
    }

    private void createDataDir() throws Exception {
        assertThat(opener().open()).isEmpty();
        opener().create(InitialState.ofNewCluster(config().replica())).close();
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        for (Path file : files()) {
            hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
        }
        return hashes;
    }

    private void assertCommandRefuses(String reason, String... arguments) throws IOException {
        Map<Path, Integer> before = contents();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);

        assertThat(Main.run(arguments, out, out)).isNotZero();
        assertThat(bytes.toString(UTF_8)).contains(reason).doesNotContain("damaged", "\tat ");
        assertThat(contents()).isEqualTo(before);
    }

    private void assertStartAndExportRefuse(String reason) throws IOException {
        Map<Path, Integer> before = contents();

        Throwable refusal = catchThrowable(() -> opener().open());

        assertThat(refusal).hasMessageContaining(reason);
        assertThat(DataLostException.of(refusal)).isEmpty();
        assertThat(contents()).isEqualTo(before);
        assertCommandRefuses(reason, "export", directory.resolve("out.db").toString(), "--data-dir=" + directory);
        assertCommandRefuses(reason, "export", "--to-etcd", "--data-dir=" + directory);
    }

    @ParameterizedTest
    @CsvSource({
        "data-dir, %x, later release",
        "kv/data-dir-id, %x, later release",
        "wal/data-dir-id, %x, later release",
        "wal/identity, %08x, version 3"
    })
    void a_longer_text_file_with_a_higher_version_is_refused(String name, String checksumFormat, String reason)
            throws Exception {
        createDataDir();
        Path file = directory.resolve("member").resolve(name);
        String text = Files.readString(file)
                .replace("version 2", "version 3")
                .replaceFirst("crc32c .*\n", "new field\n".repeat(200));
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(UTF_8));
        Files.writeString(
                file, text + "crc32c " + String.format(Locale.ROOT, checksumFormat, checksum.getValue()) + "\n");

        assertStartAndExportRefuse(reason);
    }

    @Test
    void a_database_of_a_later_format_is_refused() throws Exception {
        createDataDir();
        List<ColumnFamilyHandle> families = new ArrayList<>();
        List<ColumnFamilyDescriptor> names = Stream.of("default", "records", "heads")
                .map(name -> new ColumnFamilyDescriptor(name.getBytes(UTF_8)))
                .toList();
        try (RocksDB database = RocksDB.open(directory.resolve("member/kv/db-1").toString(), names, families);
                FlushOptions flush = new FlushOptions()) {
            database.put("state".getBytes(UTF_8), new byte[] {3});
            database.flush(flush);
            families.forEach(ColumnFamilyHandle::close);
        }

        assertStartAndExportRefuse("has format 3");
    }

    @Test
    void a_table_file_of_a_later_rocksdb_is_refused() throws Exception {
        createDataDir();
        Path table = files().stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .findFirst()
                .orElseThrow();
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(table)).order(ByteOrder.LITTLE_ENDIAN);
        assertThat(bytes.getInt(bytes.limit() - TABLE_VERSION_FROM_END))
                .as("the format that this RocksDB writes; if an update has raised it, pin it in RocksOptions")
                .isEqualTo(7);
        int unknownVersion = 9; // this RocksDB reads version 8
        bytes.putInt(bytes.limit() - TABLE_VERSION_FROM_END, unknownVersion);
        Files.write(table, bytes.array());

        assertStartAndExportRefuse("later release");
    }

    @Test
    void a_snapshot_of_a_later_etcd_is_refused() throws IOException {
        Path snapshot = directory.resolve("snapshot.db");
        try (ZipFile zip = new ZipFile(DryRunTest.DATA.toFile())) {
            String database = new String(
                    zip.getInputStream(zip.getEntry("member/snap/db")).readAllBytes(), ISO_8859_1);
            Files.writeString(snapshot, database.replace("Version3.7.0", "Version3.9.0"), ISO_8859_1);
        }

        assertCommandRefuses(
                "etcd 3.9.0", "restore", "" + snapshot, "--skip-hash-check", "--data-dir=" + directory.resolve("new"));
        assertCommandRefuses("etcd 3.9.0", "inspect", "" + snapshot);
    }

    @Test
    void a_history_of_a_later_version_is_refused() throws IOException {
        String header = Files.readAllLines(Path.of("../../docs/examples/check-histories/histories/etcd.jsonl"))
                .get(0);
        Path history = Files.writeString(
                directory.resolve("history.jsonl"), header.replaceFirst("(\"version\": ?)1", "$12") + "\n");

        assertThat(catchThrowable(() -> HistoryReader.read(history)))
                .hasMessageContaining("version 2 is not supported");
    }
}
