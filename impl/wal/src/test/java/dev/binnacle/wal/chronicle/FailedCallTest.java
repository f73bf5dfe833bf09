package dev.binnacle.wal.chronicle;

import static dev.binnacle.wal.chronicle.LogFixture.smallSegmentConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.wal.chronicle.FailingCallStorage.Fault;
import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each call of the file system fails in turn. That is never damage, and costs no entry. */
@Tag("full")
class FailedCallTest {
    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource
    void a_failed_call_of_an_opening_loses_nothing(Fault fault) throws IOException {
        failEachCallOfAnOpening(LogImplementation.PLAIN, fault, List.of(1L, 2L));
    }

    @ParameterizedTest
    @EnumSource
    void a_failed_call_of_an_opening_with_chronicle_loses_nothing(Fault fault) throws IOException {
        failEachCallOfAnOpening(LogImplementation.CHRONICLE, fault, List.of(1L, 2L));
    }

    @ParameterizedTest
    @EnumSource(names = {"EIO", "ENOENT"})
    void a_failed_call_of_a_creation_can_be_repeated(Fault fault) throws IOException {
        failEachCallOfAnOpening(LogImplementation.CHRONICLE, fault, List.of());
    }

    private void failEachCallOfAnOpening(LogImplementation implementation, Fault fault, List<Long> indices)
            throws IOException {
        Path original = Files.createDirectory(temp.resolve("original"));
        if (!indices.isEmpty()) {
            LogFixture.write(implementation, smallSegmentConfig(original), indices.size());
        }
        FailingCallStorage storage = new FailingCallStorage();
        int call = 0;
        do {
            WalConfig config = smallSegmentConfig(temp.resolve("copy-" + ++call));
            LogFixture.copy(original, config.directory());
            try (WriteAheadLog log = implementation.open(config, storage.failCall(call, fault))) {
                assertThat(log.recovered().entries()).as("call " + call).hasSameSizeAs(indices);
            } catch (WalException e) {
                assertThat(e).as("call " + call).isNotInstanceOf(LogDamagedException.class);
            }
            assertThat(LogFixture.indices(implementation, config))
                    .as("after call " + call)
                    .isEqualTo(indices);
        } while (storage.hasReachedFault());
        assertThat(call).isGreaterThan(20);
    }

    @ParameterizedTest
    @EnumSource
    void a_failed_call_of_the_verification_is_no_damage(Fault fault) throws IOException {
        WalConfig config = smallSegmentConfig(temp);
        LogFixture.write(LogImplementation.PLAIN, config, 2);
        FailingCallStorage storage = new FailingCallStorage();
        try (WriteAheadLog log = LogImplementation.PLAIN.open(config, storage)) {
            int call = 0;
            do {
                storage.failCall(++call, fault);
                try {
                    verifyAll(log);
                } catch (IOException e) {
                    verifyAll(log);
                }
            } while (storage.hasReachedFault());
            assertThat(call).isGreaterThan(10);
            storage.failCall(Integer.MAX_VALUE, fault);
        }
    }

    private static void verifyAll(WriteAheadLog log) throws IOException {
        boolean isComplete = false;
        while (!isComplete) {
            isComplete = log.verifyNext(1 << 20);
        }
    }

    @Test
    void a_file_that_cannot_be_looked_up_is_not_called_missing() throws IOException {
        Path loop = Files.createSymbolicLink(temp.resolve("loop"), temp.resolve("loop"));

        assertThatThrownBy(() -> new FileSystemStorage().exists(loop)).isInstanceOf(IOException.class);
    }

    @Test
    void the_verification_reads_the_same_records_past_the_page_cache() throws IOException {
        try (WriteAheadLog log = ChronicleLog.open(LogFixture.singleSegmentConfig(temp))) {
            log.append(null, LogFixture.entries(1, 2_000));
            log.force();

            assertThat(log.verifyNext(70_001)).isFalse();
            assertThat(log.verifyNext(1 << 20)).isTrue();
        }
    }

    @Test
    void the_segments_of_earlier_releases_become_private() throws IOException {
        WalConfig config = smallSegmentConfig(temp);
        LogFixture.write(LogImplementation.CHRONICLE, config, 1);
        Files.setPosixFilePermissions(
                LogImplementation.CHRONICLE.file(config, 1), PosixFilePermissions.fromString("rw-r--r--"));

        ChronicleLog.open(config).close();

        assertThat(Files.getPosixFilePermissions(LogImplementation.CHRONICLE.file(config, 1)))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void only_the_owner_may_read_the_files_of_a_log() throws IOException {
        LogFixture.write(LogImplementation.CHRONICLE, smallSegmentConfig(temp), 2);

        try (Stream<Path> files = Files.list(temp)) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as(file.toString())
                            .isEqualTo("rw-------"));
        }
    }
}
