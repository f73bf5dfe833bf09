package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens stored logs of each version. Each has the entries 1 to 12 of {@link LogFixture}, each in a segment of its own,
 * and a snapshot after each entry up to 8. In version 2, the later segments are reused files.
 */
class LogFormatTest {
    @TempDir
    Path temp;

    private static WalConfig unpack(int version, Path directory) throws IOException {
        Files.createDirectories(directory);
        try (ZipInputStream zip = new ZipInputStream(
                Objects.requireNonNull(LogFormatTest.class.getResourceAsStream("log-v" + version + ".zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.copy(zip, directory.resolve(entry.getName()));
            }
        }
        return LogFixture.smallSegmentConfig(directory);
    }

    private static void appendTwoSegments(WriteAheadLog log) {
        for (long index = 13; index <= 14; index++) {
            log.append(null, LogFixture.entries(index, index));
            log.force();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_stored_log_opens_and_goes_on_in_version_2(int version) throws IOException {
        WalConfig config = unpack(version, temp);
        assertThat(temp.resolve("identity")).content().contains("version " + version);

        try (WriteAheadLog log = LogImplementation.CHRONICLE.open(config)) {
            appendTwoSegments(log);
        }

        try (WriteAheadLog log = LogImplementation.CHRONICLE.open(config)) {
            assertThat(log.recovered().hardState()).isEqualTo(new HardState(3, 7, 0));
            assertThat(log.recovered().entries()).usingRecursiveComparison().isEqualTo(LogFixture.entries(9, 14));
            assertThat(log.read(9, 14, Integer.MAX_VALUE)).hasSize(6);
        }
        assertThat(temp.resolve("identity")).content().contains("version 2");
    }

    @Test
    @Tag("full")
    void a_power_loss_in_any_call_of_the_change_to_version_2_loses_nothing() throws IOException {
        boolean isComplete = false;
        for (int operations = 0; !isComplete; operations++) {
            WalConfig before = unpack(1, temp.resolve("before" + operations));
            PowerLossStorage storage = new PowerLossStorage(before.directory());
            storage.markAllDurable();
            storage.losePowerAfter(operations);
            try (WriteAheadLog log = ChronicleLog.open(before, storage)) {
                appendTwoSegments(log);
                isComplete = true;
            } catch (WalException e) {
                assertThat(e).isNotInstanceOf(LogDamagedException.class);
            }
            Path after = temp.resolve("after" + operations);
            storage.writePossibleCrashState(after, new Random(Seeds.of(operations)));

            assertThat(LogFixture.indices(LogImplementation.CHRONICLE, LogFixture.smallSegmentConfig(after)))
                    .as("power loss after %d operations", operations)
                    .startsWith(9L, 10L, 11L, 12L);
        }
    }
}
