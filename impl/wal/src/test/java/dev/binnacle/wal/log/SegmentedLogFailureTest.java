package dev.binnacle.wal.log;

import static dev.binnacle.wal.log.SegmentWriter.entries;
import static dev.binnacle.wal.log.SegmentWriter.snapshotAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalException.Reason;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the log makes of a failed call. Its active segment is the second. */
class SegmentedLogFailureTest {
    private final MemoryStorage storage = new MemoryStorage();
    private final WriteAheadLog log = PlainFileLog.open(MemoryStorage.config(1), storage);

    @BeforeEach
    void append() {
        log.append(null, entries(1, 1));
    }

    private WalException failureOfForce(IOException cause) {
        storage.fail("force", cause);
        return catchThrowableOfType(WalException.class, log::force);
    }

    private static NoSuchFileException missing(long segment) {
        return new NoSuchFileException(MemoryStorage.segment(segment).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "No space left on device, DISK_FULL",
        "Disk quota exceeded, DISK_FULL",
        "Input/output error, DISK_FAILED"
    })
    void the_message_of_the_system_tells_a_full_disk_from_a_failing_one(String message, Reason reason) {
        WalException failure = failureOfForce(new IOException(message));

        assertThat(failure.reason()).isEqualTo(reason);
        assertThat(failure)
                .hasMessageStartingWith(
                        "cannot write /wal/0000000002.wal after entry 1: java.io.IOException: " + message);
    }

    @Test
    void after_a_failure_every_write_fails_in_the_same_way_and_no_file_changes() {
        log.force();
        log.append(null, entries(2, 2));
        log.force();
        log.recordSnapshot(snapshotAt(0), 0);
        storage.fail("write", new IOException("Input/output error"));
        WalException failure = catchThrowableOfType(WalException.class, () -> log.recordSnapshot(snapshotAt(1), 0));
        storage.beforeCall = call -> {};
        storage.changes.clear();

        assertThatThrownBy(() -> log.append(null, entries(3, 3))).isSameAs(failure);
        assertThatThrownBy(log::flush).isSameAs(failure);
        assertThatThrownBy(log::force).isSameAs(failure);
        assertThatThrownBy(() -> log.recordSnapshot(snapshotAt(1), 0)).isSameAs(failure);
        assertThatThrownBy(() -> log.resetTo(snapshotAt(9))).isSameAs(failure);
        log.close();

        assertThat(storage.changes).isEmpty();
        assertThat(storage.openCount).isZero();
    }

    @Test
    void an_earlier_segment_that_is_gone_is_damage() {
        storage.files.remove(MemoryStorage.segment(1));

        assertThat(failureOfForce(missing(1)))
                .isInstanceOf(LogDamagedException.class)
                .hasMessageContaining("cannot be continued, because /wal/0000000001.wal is gone");
    }

    @Test
    void a_directory_that_is_gone_is_damage_whatever_file_the_failure_names() {
        storage.directories.remove(MemoryStorage.DIRECTORY);

        assertThat(failureOfForce(missing(2)).reason()).isEqualTo(Reason.DAMAGED);
    }

    @Test
    void a_missing_file_that_a_second_look_finds_is_no_damage() {
        assertThat(failureOfForce(missing(1)).reason()).isEqualTo(Reason.DISK_FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/wal/0000000002.wal", "/wal/spare-1"})
    void a_missing_file_that_the_log_may_not_have_created_yet_is_no_damage(String file) {
        storage.beforeCall = call -> {
            if (call.startsWith("force")) {
                storage.files.remove(Path.of(file));
                throw new NoSuchFileException(file);
            }
        };

        assertThat(catchThrowableOfType(WalException.class, log::force).reason())
                .isEqualTo(Reason.DISK_FAILED);
    }

    @Test
    void a_second_look_that_fails_proves_nothing() {
        storage.files.remove(MemoryStorage.segment(1));
        storage.beforeCall = call -> {
            throw call.startsWith("exists") ? new IOException("Input/output error") : missing(1);
        };

        assertThat(catchThrowableOfType(WalException.class, log::force).reason())
                .isEqualTo(Reason.DISK_FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "flush", "force", "snapshot", "reset"})
    void no_call_changes_a_segment_that_has_lost_its_last_byte(String call) {
        storage.files.put(MemoryStorage.segment(2), new byte[2047]);
        storage.changes.clear();

        assertThatThrownBy(() -> {
                    switch (call) {
                        case "append" ->
                            log.append(
                                    null,
                                    List.of(new Entry(2, 1, EntryKind.COMMAND, new byte[WalConfig.BLOCK_BYTES_MIN])));
                        case "flush" -> log.flush();
                        case "force" -> log.force();
                        case "snapshot" -> log.recordSnapshot(snapshotAt(1), 0);
                        default -> log.resetTo(snapshotAt(9));
                    }
                })
                .hasMessageContaining("was cut off while the log was open");
        assertThat(storage.changes).isEmpty();
    }

    @Test
    void a_close_does_not_fail_because_its_end_cannot_be_recorded() {
        log.force();
        log.recordSnapshot(snapshotAt(1), 0);
        storage.fail("rename", new IOException("Input/output error"));

        log.close();

        assertThat(storage.openCount).isZero();
    }

    @Test
    void a_file_that_cannot_be_closed_is_reported_and_the_lock_is_released() {
        storage.fail("close 2.wal", new IOException("Input/output error"));

        assertThatThrownBy(log::close).isInstanceOf(WalException.class);
        assertThat(storage.openCount).isZero();
    }
}
