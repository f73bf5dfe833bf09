package dev.binnacle.inspect.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.inspect.StateFixture;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceFilesTest {
    @TempDir
    Path directory;

    private Path snapshot() throws IOException {
        StateFixture state = new StateFixture();
        for (int number = 0; number < 200; number++) {
            state.put("key" + number, "value ".repeat(100));
        }
        return state.write(directory.resolve("backup.db"));
    }

    /** Reads everything and returns the message of the failure, or an empty text. */
    private String failure(Path path) {
        try (Source source = SourceFiles.open(path)) {
            source.forEachRecord(record -> {});
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage()).replace(directory + "/", "");
        }
    }

    @Test
    void a_snapshot_is_read_with_its_revisions() throws IOException {
        List<String> keys = new ArrayList<>();
        try (Source source = SourceFiles.open(snapshot())) {
            source.forEachRecord(record -> keys.add(record.main() + " " + new String(record.key(), ISO_8859_1)));

            assertThat(source.revision()).isEqualTo(201);
        }
        assertThat(keys).hasSize(200).startsWith("2 key0", "3 key1");
    }

    @Test
    void the_data_dir_of_a_stopped_member_is_read_and_not_changed() throws IOException {
        Path database = directory.resolve("data/member/kv");
        Files.createDirectories(database);
        MvccKeyValue record = new MvccKeyValue(new byte[] {'a'}, 2, 2, 1, new byte[] {'b'}, 0);
        try (RocksBackend backend = RocksBackend.open(database, BackendConfig.DEFAULT)) {
            backend.append(2, 0, record);
            backend.markApplied(1, 1);
            assertThat(failure(directory.resolve("data"))).contains("cannot read data: its member is running");
        }
        String[] before = database.resolve("db-1").toFile().list();

        List<StoredRecord> records = new ArrayList<>();
        try (Source source = SourceFiles.open(directory.resolve("data"))) {
            source.forEachRecord(records::add);
        }

        assertThat(records).hasSize(1);
        assertThat(records.get(0).value()).containsExactly('b');
        assertThat(database.resolve("db-1").toFile().list()).containsExactlyInAnyOrder(before);
    }

    @Test
    void a_foreign_file_is_named() throws IOException {
        Map<String, String> causes = Map.of(
                "\u001f\u008b\b", "it is compressed: 'gunzip' it first",
                "SQLite format 3\0", "it is an SQLite database, which k3s uses in place of etcd",
                "PK\u0003\u0004", "it is a zip archive: unpack it first",
                "hello", "it is not a bbolt database, or both meta pages are damaged");
        for (Map.Entry<String, String> cause : causes.entrySet()) {
            Path file = Files.write(directory.resolve("foreign"), cause.getKey().getBytes(ISO_8859_1));

            assertThat(failure(file)).isEqualTo("cannot read foreign: " + cause.getValue());
        }
    }

    @Test
    void other_paths_are_named_too() throws IOException {
        Path empty = Files.createFile(directory.resolve("empty"));
        Path foreign = directory.resolve("foreign.db");
        StateFixture.writeDatabase(foreign, out -> out.endBucket("other"));

        assertThat(failure(empty)).isEqualTo("cannot read empty: it is empty");
        assertThat(failure(directory.resolve("missing")))
                .isEqualTo("cannot read missing: there is no such file or directory");
        assertThat(failure(foreign))
                .isEqualTo("cannot read foreign.db: it is a database of another program, not of etcd or Binnacle");
        assertThat(failure(directory))
                .endsWith("it is not a data dir: it has neither member/snap/db (etcd) nor member/kv (Binnacle)");
    }

    @Test
    void a_truncated_snapshot_is_detected_at_any_length() throws IOException {
        byte[] whole = Files.readAllBytes(snapshot());

        for (int length = 1; length < whole.length; length += 997) {
            Path part = Files.write(directory.resolve("part"), Arrays.copyOf(whole, length));

            assertThat(failure(part))
                    .as("%d bytes", length)
                    .startsWith("cannot read part: it is ")
                    .hasLineCount(1);
        }
    }

    @Test
    @Tag("full")
    void a_changed_byte_is_detected_anywhere() throws IOException {
        byte[] whole = Files.readAllBytes(snapshot());
        Random random = new Random(Seeds.of(18));

        for (int round = 0; round < 300; round++) {
            int offset = random.nextInt(whole.length);
            byte[] changed = whole.clone();
            changed[offset] ^= (byte) (1 + random.nextInt(255));
            Path file = Files.write(directory.resolve("changed"), changed);

            assertThat(failure(file))
                    .as("byte %d", offset)
                    .startsWith("cannot read changed: it is ")
                    .hasLineCount(1);
        }
    }
}
