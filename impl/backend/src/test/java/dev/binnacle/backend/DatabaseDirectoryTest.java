package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is synced before a database is replaced or deleted, and what a look at a closed one finds. */
class DatabaseDirectoryTest {
    @TempDir(factory = InMemoryTempDir.class)
    Path folder = Path.of("set by JUnit");

    private Path path = folder;
    private final List<String> syncs = new ArrayList<>();

    /** Notes each sync of a directory, with the databases that exist at that moment. */
    private final DurableFiles files = new DurableFiles() {
        @Override
        public void forceDirectory(Path forced) {
            syncs.add(forced.getFileName() + " with "
                    + names().stream().filter(name -> !name.equals("LOCK")).toList());
        }
    };

    @BeforeEach
    void createDirectory() throws IOException {
        path = Files.createDirectory(folder.resolve("kv"));
    }

    private List<String> names() {
        return Stream.of(Objects.requireNonNull(path.toFile().list())).sorted().toList();
    }

    private void build(String name, long index) {
        try (DatabaseBuilder builder = new DatabaseBuilder(path.resolve(name), commitOnFlush())) {
            builder.finish(new AppliedPosition(index, 1, 0));
        }
    }

    private Path prepare() throws IOException {
        return new DatabaseDirectory(path, files).prepare(commitOnFlush());
    }

    private void addFileOfFormatOne() throws IOException {
        Files.write(path.resolve("data.mdb"), BackendFixtures.recorded("format-1.mdb"));
    }

    @AfterEach
    void all_files_are_closed() throws IOException {
        assertThat(OpenFiles.below(folder)).isEmpty();
    }

    @Test
    void a_new_database_is_durable_before_its_name_and_its_name_before_the_note() throws IOException {
        assertThat(prepare()).isEqualTo(path.resolve("db-1"));

        assertThat(syncs).containsExactly("unfinished with [unfinished]", "kv with [db-1]", "kv with [data.mdb, db-1]");
        assertThat(path.resolve("data.mdb/README")).content().contains("The database is the directory db-N");
    }

    @Test
    void a_replaced_database_is_deleted_only_when_the_name_of_its_successor_is_durable() throws IOException {
        build("db-9", 5);
        build("db-10", 5);

        assertThat(prepare()).isEqualTo(path.resolve("db-10"));

        assertThat(syncs).containsExactly("kv with [db-10, db-9]", "kv with [data.mdb, db-10]");
    }

    @ParameterizedTest
    @CsvSource({"42, db-2", "43, db-1"})
    void a_file_of_format_one_is_converted_if_it_is_further_and_deleted_only_after_a_sync(long index, String database)
            throws IOException {
        build("db-1", index);
        addFileOfFormatOne();
        assertThat(new ClosedDatabase(path).check().index()).isEqualTo(43);

        assertThat(prepare()).isEqualTo(path.resolve(database));

        assertThat(names()).containsExactly("data.mdb", database);
        assertThat(syncs)
                .filteredOn(sync -> sync.startsWith("kv with [data.mdb, db-1"))
                .hasSize(2);
    }

    @Test
    void an_older_database_with_later_writes_is_neither_used_nor_deleted() {
        build("db-1", 6);
        build("db-2", 5);

        assertThatThrownBy(this::prepare)
                .isInstanceOf(DatabaseDamagedException.class)
                .hasMessageContaining("db-1 has later writes than db-2");
        assertThatThrownBy(new ClosedDatabase(path)::check).isInstanceOf(DatabaseDamagedException.class);
        assertThat(names()).containsExactly("db-1", "db-2");
    }

    @Test
    void the_rest_of_a_half_deleted_database_is_deleted() throws IOException {
        build("db-1", 6);
        build("db-2", 5);
        Files.delete(path.resolve("db-1/CURRENT"));

        prepare();

        assertThat(names()).containsExactly("data.mdb", "db-2");
    }

    @Test
    void a_note_without_a_database_is_damage_and_no_new_start() throws IOException {
        Files.createDirectory(path.resolve("data.mdb"));

        assertThatThrownBy(this::prepare).hasMessageContaining("its directory db-N is missing");
        assertThatThrownBy(new ClosedDatabase(path)::check).hasMessageContaining("its directory db-N is missing");
        assertThatThrownBy(() -> DataFileReader.open(path)).hasMessageContaining("it is only a note");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leftovers_are_deleted_and_a_replaced_database_only_if_the_newest_is_intact(boolean isIntact)
            throws IOException {
        build("db-1", 5);
        build("db-2", 6);
        for (String name : List.of("unfinished", "new.mdb", "space-probe", "notes")) {
            Files.createFile(path.resolve(name));
        }

        new ClosedDatabase(path).deleteLeftovers(isIntact);

        assertThat(names())
                .isEqualTo(isIntact ? List.of("LOCK", "db-2", "notes") : List.of("LOCK", "db-1", "db-2", "notes"));
        assertThat(new ClosedDatabase(path).check().index())
                .as("the lock is released")
                .isEqualTo(6);
    }

    @Test
    void a_database_that_does_not_exist_is_empty_and_is_not_created_by_a_look() throws IOException {
        ClosedDatabase missing = new ClosedDatabase(folder.resolve("missing"));

        missing.deleteLeftovers(true);

        assertThat(missing.check()).isEqualTo(AppliedPosition.NONE);
        assertThat(new ClosedDatabase(path).check()).isEqualTo(AppliedPosition.NONE);
        assertThat(DataFileReader.accepts(path)).isFalse();
        assertThat(folder.toFile().list()).containsExactly("kv");
    }

    @Test
    void an_open_database_is_neither_checked_nor_tidied() {
        try (RocksBackend running = RocksBackend.open(path, commitOnFlush())) {
            assertThatThrownBy(new ClosedDatabase(path)::check).hasMessageContaining("is in use");
            assertThatThrownBy(() -> new ClosedDatabase(path).deleteLeftovers(true))
                    .hasMessageContaining("is in use");
            assertThat(running.appliedIndex()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_working_copy_of_either_format_leaves_the_database_as_it_is(boolean isOfFormatOne) throws IOException {
        if (isOfFormatOne) {
            addFileOfFormatOne();
        } else {
            build("db-3", 43);
        }
        List<String> before = names();

        try (RocksBackend copy = new ClosedDatabase(path).openCopyIn(folder.resolve("copy"), commitOnFlush())) {
            assertThat(copy.appliedIndex()).isEqualTo(43);
            copy.markApplied(44, 7);
        }

        assertThat(names()).isEqualTo(before);
        assertThat(new ClosedDatabase(path).check().index()).isEqualTo(43);
    }

    @Test
    void a_damaged_file_of_format_one_is_reported_by_a_look() throws IOException {
        Files.write(path.resolve("data.mdb"), new byte[10_000]);

        assertThatThrownBy(new ClosedDatabase(path)::check).isInstanceOf(DatabaseDamagedException.class);
    }

    @Test
    void a_reader_keeps_the_member_out_until_it_is_closed_also_after_a_failure() throws IOException {
        RocksBackend.open(path, commitOnFlush()).close();
        try (DataFileReader reader = DataFileReader.open(path)) {
            assertThat(reader.sizeBytes()).isPositive();
            assertThatThrownBy(() -> RocksBackend.open(path, commitOnFlush())).hasMessageContaining("is in use");
        }
        Files.delete(path.resolve("db-1/CURRENT"));

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> DataFileReader.open(path))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("CURRENT is missing");
            assertThatThrownBy(() -> RocksBackend.open(path, commitOnFlush()))
                    .hasMessageContaining("CURRENT is missing");
        }
    }

    @Test
    void the_probe_for_room_writes_more_than_is_needed_syncs_it_and_leaves_no_file() throws IOException {
        Path events = folder.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.enable("jdk.FileWrite").withThreshold(Duration.ZERO);
            recording.start();
            assertThat(new DatabaseDirectory(path, files).hasRoomFor(1 << 20)).isTrue();
            recording.dump(events);
        }

        assertThat(RecordingFile.readAllEvents(events))
                .filteredOn(event -> String.valueOf(event.getString("path")).endsWith("space-probe"))
                .map(event -> event.getEventType().getName())
                .containsExactlyInAnyOrder("jdk.FileWrite", "jdk.FileWrite", "jdk.FileForce");
        assertThat(new DatabaseDirectory(path.resolve("missing"), files).hasRoomFor(1))
                .isFalse();
        assertThat(names()).isEmpty();
    }

    @Test
    void a_probe_that_cannot_be_written_finds_no_room() {
        assertThat(new DatabaseDirectory(folder.resolve("missing"), DurableFiles.DISK).hasRoomFor(0))
                .isFalse();
    }
}
