package dev.binnacle.wal.chronicle;

import static dev.binnacle.wal.chronicle.LogFixture.entries;
import static dev.binnacle.wal.chronicle.LogFixture.indices;
import static dev.binnacle.wal.chronicle.LogFixture.singleSegmentConfig;
import static dev.binnacle.wal.chronicle.LogFixture.smallSegmentConfig;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalException.Reason;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After a failed write or force, the log acknowledges nothing more and loses no acknowledged entry. */
class StorageFailureTest {
    private static final int ENTRIES_MAX = 100_000;

    @TempDir
    Path temp;

    private final FaultyStorage storage = new FaultyStorage();

    /** Appends and forces single entries until the log fails. Returns the last acknowledged index. */
    private static long writeUntilRefused(WriteAheadLog log, Reason reason) {
        for (long index = 1; index < ENTRIES_MAX; index++) {
            try {
                log.append(null, entries(index, index));
                log.force();
            } catch (WalException e) {
                assertThat(e.reason()).isEqualTo(reason);
                assertThat(e.getMessage())
                        .contains("after entry ", "no acknowledged data is lost")
                        .doesNotContain("\n");
                return index - 1;
            }
        }
        throw new AssertionError("the log never refused");
    }

    private static void assertFinal(WriteAheadLog log) {
        WalException first = catchThrowableOfType(WalException.class, log::force);
        assertThatThrownBy(() -> log.append(null, entries(1, 1))).isSameAs(first);
        assertThatThrownBy(() -> log.recordSnapshot(new SnapshotMeta(0, 0, Membership.EMPTY), 0))
                .isSameAs(first);
        assertThatThrownBy(() -> log.resetTo(new SnapshotMeta(0, 0, Membership.EMPTY)))
                .isSameAs(first);
    }

    @ParameterizedTest
    @EnumSource
    void a_full_disk_has_its_own_reason_and_loses_nothing_acknowledged(LogImplementation implementation) {
        WalConfig config = singleSegmentConfig(temp);
        long acknowledged;
        try (WriteAheadLog log = implementation.open(config, storage)) {
            storage.fillUpAfter(200_000);
            acknowledged = writeUntilRefused(log, Reason.DISK_FULL);
            storage.fillUpAfter(Long.MAX_VALUE);
            assertFinal(log);
        }

        assertThat(acknowledged).isGreaterThan(100);
        assertThat(indices(implementation, config)).hasSizeBetween((int) acknowledged, (int) acknowledged + 1);
    }

    /** A file system that refuses a write here is one that would hold it up if it were frozen. */
    @Test
    void a_force_meets_the_file_system_in_a_system_call_before_it_stores_to_the_mapping() throws IOException {
        WalConfig config = singleSegmentConfig(temp);
        Path file = LogImplementation.CHRONICLE.file(config, 1);
        try (WriteAheadLog log = ChronicleLog.open(config, storage)) {
            byte[] before = Files.readAllBytes(file);
            storage.fillUpAfter(0);
            log.append(null, entries(1, 1));

            assertThatThrownBy(log::force).isInstanceOf(WalException.class);
            assertThat(file).hasBinaryContent(before);
        }
    }

    /** A store through a memory mapping would end the process there. */
    @Test
    void on_a_file_system_that_copies_on_write_every_byte_is_written_through_a_channel() throws IOException {
        WalConfig config = singleSegmentConfig(temp);
        storage.copyOnWrite();
        long acknowledged;
        try (WriteAheadLog log = ChronicleLog.open(config, storage)) {
            storage.fillUpAfter(200_000);
            acknowledged = writeUntilRefused(log, Reason.DISK_FULL);
        }

        try (Stream<Path> files = Files.list(temp)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(name -> !name.contains("confirmed-"))
                    .containsExactlyInAnyOrder("identity", "0000000001.wal");
        }
        assertThat(indices(LogImplementation.CHRONICLE, config))
                .hasSizeBetween((int) acknowledged, (int) acknowledged + 1);
    }

    @ParameterizedTest
    @EnumSource
    void a_disk_that_fills_up_while_a_segment_begins_loses_nothing_acknowledged(LogImplementation implementation) {
        for (int room = 0; room < 40_000; room += 1_999) {
            WalConfig config = smallSegmentConfig(temp.resolve("room" + room));
            long acknowledged;
            try (WriteAheadLog log = implementation.open(config, storage)) {
                storage.fillUpAfter(room);
                acknowledged = writeUntilRefused(log, Reason.DISK_FULL);
                storage.fillUpAfter(Long.MAX_VALUE);
            }

            assertThat(indices(implementation, config)).hasSizeBetween((int) acknowledged, (int) acknowledged + 1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void creating_a_log_fails_on_a_full_disk_and_succeeds_once_there_is_space(LogImplementation implementation) {
        storage.fillUpAfter(10);
        assertThatThrownBy(() -> implementation.open(singleSegmentConfig(temp), storage))
                .isInstanceOfSatisfying(
                        WalException.class, e -> assertThat(e.reason()).isEqualTo(Reason.DISK_FULL));

        storage.fillUpAfter(Long.MAX_VALUE);
        implementation.open(singleSegmentConfig(temp), storage).close();
    }

    /** The operating system may have dropped the data and report success for the next force. */
    @ParameterizedTest
    @EnumSource
    void a_failed_force_is_final_even_when_the_next_would_succeed(LogImplementation implementation) {
        try (WriteAheadLog log = implementation.open(singleSegmentConfig(temp), storage)) {
            log.append(null, entries(1, 1));
            storage.failForces(true);
            assertThatThrownBy(log::force)
                    .isInstanceOfSatisfying(
                            WalException.class, e -> assertThat(e.reason()).isEqualTo(Reason.DISK_FAILED))
                    .hasMessageContaining("Input/output error");

            storage.failForces(false);
            assertFinal(log);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_new_segment_is_durable_only_with_its_directory_entry(LogImplementation implementation) {
        try (WriteAheadLog log = implementation.open(smallSegmentConfig(temp), storage)) {
            log.append(null, entries(1, 1));
            log.force();
            storage.failDirectoryForces(true);
            log.append(null, entries(2, 2));
            assertThatThrownBy(log::force).isInstanceOf(WalException.class);
            assertFinal(log);
        }
    }

    @ParameterizedTest
    @EnumSource
    void each_new_directory_is_durable_before_the_one_within_it(LogImplementation implementation) {
        Path directory = temp.resolve("data/member/wal");

        implementation.open(singleSegmentConfig(directory), storage).close();

        assertThat(storage.forcedEntries())
                .startsWith(temp.resolve("data"), temp.resolve("data/member"), temp.resolve("data/member/wal"));
    }

    @ParameterizedTest
    @EnumSource
    void a_log_that_cannot_force_its_recovered_records_does_not_open(LogImplementation implementation) {
        LogFixture.write(implementation, singleSegmentConfig(temp), 3);
        storage.failForces(true);

        assertThatThrownBy(() -> implementation.open(singleSegmentConfig(temp), storage))
                .isInstanceOf(WalException.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_force_without_new_records_does_not_access_the_disk(LogImplementation implementation) {
        try (WriteAheadLog log = implementation.open(singleSegmentConfig(temp), storage)) {
            log.append(null, entries(1, 5));
            log.force();
            int forces = storage.forceCount();

            log.force();
            log.append(null, List.of());
            log.force();

            assertThat(storage.forceCount()).isEqualTo(forces);
        }
    }

    @ParameterizedTest
    @EnumSource
    void flushed_entries_survive_the_process_without_a_force(LogImplementation implementation) throws IOException {
        try (WriteAheadLog log = implementation.open(singleSegmentConfig(temp.resolve("log")), storage)) {
            int forces = storage.forceCount();
            log.append(null, entries(1, 5));
            log.flush();
            LogFixture.copy(temp.resolve("log"), temp.resolve("after the kill"));

            assertThat(storage.forceCount()).isEqualTo(forces);
        }

        assertThat(indices(implementation, singleSegmentConfig(temp.resolve("after the kill"))))
                .hasSize(5);
    }

    @ParameterizedTest
    @EnumSource
    void a_batch_of_any_size_needs_one_force(LogImplementation implementation) {
        try (WriteAheadLog log = implementation.open(singleSegmentConfig(temp), storage)) {
            int forces = storage.forceCount();

            log.append(null, entries(1, 50));
            log.append(null, entries(51, 200));
            log.force();

            assertThat(storage.forceCount()).isEqualTo(forces + 1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_failure_while_segments_are_deleted_is_final(LogImplementation implementation) {
        try (WriteAheadLog log = implementation.open(smallSegmentConfig(temp), storage)) {
            for (long index = 1; index <= 4; index++) {
                log.append(null, entries(index, index));
                log.force();
            }
            storage.failDirectoryForces(true);
            SnapshotMeta snapshot = new SnapshotMeta(3, 3, Membership.EMPTY);
            assertThatThrownBy(() -> log.recordSnapshot(snapshot, 3)).isInstanceOf(WalException.class);
            assertFinal(log);
        }

        assertThat(indices(implementation, smallSegmentConfig(temp))).containsExactly(4L);
    }
}
