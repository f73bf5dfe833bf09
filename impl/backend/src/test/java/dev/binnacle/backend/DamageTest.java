package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.contentsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Damaged files cause one type of exception, and never wrong data or the end of the process. */
class DamageTest {
    private static final long SEED = Seeds.of(11);
    private static final int ENTRY_COUNT = 200;

    @TempDir
    Path directory;

    private Path database;
    private int copyCount;

    private interface Damage {
        void applyTo(Path file) throws IOException;
    }

    @BeforeEach
    void write_a_database() {
        database = directory.resolve("kv");
        try (RocksBackend backend = RocksBackend.open(database, commitOnFlush())) {
            for (int index = 1; index <= ENTRY_COUNT; index++) {
                BackendFixtures.applyEntry(backend, index);
            }
        }
        RocksBackend.open(database, commitOnFlush()).close(); // leaves a manifest with only the last state
    }

    /** The files that RocksDB reads, relative to the database, the largest first. */
    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(database.resolve("db-1"))) {
            return files.filter(file -> file.toString().matches(".*(\\.sst|CURRENT|MANIFEST-\\d+)"))
                    .sorted(Comparator.comparingLong(file -> -file.toFile().length()))
                    .map(database::relativize)
                    .toList();
        }
    }

    /** Returns whether the damage was reported; if not, it must have no effect. */
    private boolean isReported(Path file, Damage damage) throws IOException {
        Path copy = BackendFixtures.copyTree(database, directory.resolve("copy-" + copyCount++));
        damage.applyTo(copy.resolve(file));
        try (RocksBackend backend = RocksBackend.open(copy, commitOnFlush())) {
            assertThat(contentsOf(backend))
                    .as("after damage to " + file)
                    .isEqualTo(BackendFixtures.contentsAfter(ENTRY_COUNT));
            return false;
        } catch (DatabaseDamagedException e) {
            assertThat(e).hasMessageContaining(copy.toString()).hasMessageContaining("restore a backup");
            return true;
        }
    }

    private static void flip(Path file, double position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) (position * bytes.length)] ^= 4;
        Files.write(file, bytes);
    }

    private static void truncate(Path file, double share) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, (int) (share * bytes.length)));
    }

    @AfterEach
    void all_files_are_closed() throws IOException {
        assertThat(OpenFiles.below(directory)).isEmpty();
    }

    @Test
    void every_missing_or_truncated_file_is_reported() throws IOException {
        assertThat(files()).hasSizeGreaterThan(4);
        for (Path file : files()) {
            assertThat(isReported(file, Files::delete)).as("missing " + file).isTrue();
            assertThat(isReported(file, damaged -> truncate(damaged, 0)))
                    .as("empty " + file)
                    .isTrue();
            assertThat(isReported(file, damaged -> truncate(damaged, 0.5)))
                    .as("half of " + file)
                    .isTrue();
        }
        assertThat(isReported(Path.of("db-1"), DurableFiles::deleteTree)).isTrue();
    }

    @Test
    void a_flipped_bit_is_reported_or_harmless() throws IOException {
        Random random = new Random(SEED);
        int flipCount = 0;
        int reportedCount = 0;
        for (Path file : files()) {
            for (int flip = 0; flip < 8; flip++, flipCount++) {
                double position = random.nextDouble();
                reportedCount += isReported(file, damaged -> flip(damaged, position)) ? 1 : 0;
            }
        }
        assertThat(reportedCount).isGreaterThan(flipCount / 2);
    }

    @Test
    void a_small_database_with_a_damaged_value_does_not_open() throws IOException {
        flip(database.resolve(files().get(0)), 0.3);

        assertThatThrownBy(() -> RocksBackend.open(database, commitOnFlush()))
                .isInstanceOf(DatabaseDamagedException.class);
    }

    @Test
    void a_read_of_a_damaged_record_fails_the_backend_and_no_copy_gets_past_it() throws IOException {
        try (RocksBackend backend = RocksBackend.open(database, commitOnFlush());
                CopyStream copy = backend.openSnapshot(bytes("members")).join()) {
            flip(database.resolve(files().get(0)), 0.3);

            assertThatThrownBy(copy::readAllBytes).hasMessageContaining("is damaged");
            assertThatThrownBy(copy::readAllBytes).hasMessageContaining("is damaged");
            assertThatThrownBy(() -> {
                        for (int main = 1; main <= ENTRY_COUNT; main++) {
                            for (int sub = 0; sub < 4; sub++) {
                                backend.read(main, sub);
                            }
                        }
                    })
                    .isInstanceOf(DatabaseDamagedException.class);
            assertThat(backend.failure().toCompletableFuture().getNow(null))
                    .isInstanceOf(DatabaseDamagedException.class);
            assertThatThrownBy(() -> backend.markApplied(999, 1)).isInstanceOf(DatabaseDamagedException.class);
        }
    }

    @Test
    void the_check_of_the_files_finds_damage_that_nobody_reads() throws IOException {
        List<Damage> damages = List.of(file -> flip(file, 0.3), file -> truncate(file, 0.5), Files::delete);
        for (Damage damage : damages) {
            assertFoundByCheck(files().get(0), damage);
        }
        assertFoundByCheck(Path.of("db-1/CURRENT"), Files::delete);
    }

    @Test
    void the_check_of_the_files_finds_a_flipped_bit_in_the_manifest() throws IOException {
        assertFoundByCheck(
                Path.of("db-1/CURRENT"),
                current -> flip(current.resolveSibling(Files.readString(current).strip()), 0.0));
    }

    @Test
    void a_file_that_cannot_be_read_is_no_damage() throws IOException {
        Path away = directory.resolve("away");
        for (Path name :
                Stream.concat(files().stream(), Stream.of(Path.of("data.mdb"))).toList()) {
            Path copy = BackendFixtures.copyTree(database, directory.resolve("copy-" + copyCount++));
            Path file = copy.resolve(name);
            Files.move(file, away);
            Files.createSymbolicLink(file, file); // every call fails with ELOOP, also for root

            assertThatThrownBy(() -> RocksBackend.open(copy, commitOnFlush()))
                    .as(name.toString())
                    .isExactlyInstanceOf(BackendException.class)
                    .hasMessageContaining("symbolic links");

            Files.delete(file);
            Files.move(away, file);
            try (RocksBackend backend = RocksBackend.open(copy, commitOnFlush())) {
                assertThat(backend.appliedIndex()).isEqualTo(ENTRY_COUNT);
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_path_with_unusual_characters_is_no_damage() throws IOException {
        String emoji = "UTF-8".equals(System.getProperty("sun.jnu.encoding")) ? Character.toString(0x1f600) : "";
        Path unusual = directory.resolve("No space left; IO error 000009.sst " + emoji);
        try (RocksBackend backend = RocksBackend.open(unusual, commitOnFlush())) {
            BackendFixtures.applyEntry(backend, 1);
        }

        try (RocksBackend backend = RocksBackend.open(unusual, commitOnFlush())) {
            assertThat(contentsOf(backend)).isEqualTo(BackendFixtures.contentsAfter(1));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_refused_second_opening_leaves_the_lock_of_the_process_in_place() throws IOException {
        try (RocksBackend backend = RocksBackend.open(database, commitOnFlush())) {
            assertThatThrownBy(() -> RocksBackend.open(database, commitOnFlush()))
                    .hasMessageContaining("is in use");

            assertThat(backend.appliedIndex()).isEqualTo(ENTRY_COUNT);
            assertThat(Files.readString(Path.of("/proc/locks")))
                    .contains(":" + Files.getAttribute(database.resolve("LOCK"), "unix:ino") + " ");
        }
    }

    private void assertFoundByCheck(Path file, Damage damage) throws IOException {
        Path copy = BackendFixtures.copyTree(database, directory.resolve("copy-" + copyCount++));
        Database open = new Database(copy, commitOnFlush(), DurableFiles.DISK);
        try {
            new FileCheck(open.files(), FileInspection.Source.DISK).checkAll();
            damage.applyTo(copy.resolve(file));

            assertThatThrownBy(new FileCheck(open.files(), FileInspection.Source.DISK)::checkAll)
                    .isInstanceOf(DatabaseDamagedException.class);
            assertThat(open.failure().getNow(null)).isInstanceOf(DatabaseDamagedException.class);
        } finally {
            open.close();
        }
    }
}
