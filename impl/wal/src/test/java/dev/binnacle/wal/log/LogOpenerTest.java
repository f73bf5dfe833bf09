package dev.binnacle.wal.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalException.Reason;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The creation of a log, and what an opening leaves behind when it fails. */
class LogOpenerTest {
    private static final WalConfig CONFIG = MemoryStorage.config(1 << 20);

    private final MemoryStorage storage = new MemoryStorage();
    private final SegmentWriter writer = new SegmentWriter(storage);

    @AfterEach
    void checkThatNothingIsOpen() {
        assertThat(storage.openCount).isZero();
    }

    private void openAndClose() {
        PlainFileLog.open(CONFIG, storage).close();
    }

    @Test
    void the_identity_is_written_last_and_only_once() {
        openAndClose();
        assertThat(storage.changes)
                .filteredOn(change -> !change.startsWith("write"))
                .containsExactly(
                        "create wal",
                        "force entry wal",
                        "force 1.wal",
                        "force entry 1.wal",
                        "force entry confirmed-1-1-2048",
                        "force identity.new",
                        "rename identity.new identity",
                        "force entry identity.new");
        storage.changes.clear();

        openAndClose();

        assertThat(storage.changes).noneMatch(change -> change.contains("identity") || change.startsWith("create"));
    }

    @Test
    void the_salt_applies_from_the_segment_after_the_one_that_was_started_before_it() throws IOException {
        new IdentityFile(MemoryStorage.IDENTITY, "plain").write(MemoryStorage.DIRECTORY, storage);
        writer.segment(4);

        new LogOpener(CONFIG, storage, new PlainSegmentFiles(CONFIG, storage), "plain", () -> 77)
                .open()
                .close();

        assertThat(IdentityFile.read(storage, MemoryStorage.DIRECTORY))
                .contains(new IdentityFile(MemoryStorage.IDENTITY, "plain", 77, 6));
    }

    @ParameterizedTest
    @ValueSource(strings = {"write 1.wal 0+2048", "force 1.wal", "write identity.new", "rename identity.new"})
    void a_failed_creation_closes_its_files_and_can_be_repeated(String call) {
        storage.fail(call, new IOException("Input/output error"));

        assertThat(catchThrowableOfType(WalException.class, this::openAndClose).reason())
                .isEqualTo(Reason.DISK_FAILED);
        assertThat(storage.openCount).isZero();
        storage.beforeCall = any -> {};
        openAndClose();

        assertThat(storage.names()).containsExactly("1.wal", "confirmed-1-1-2048", "identity");
    }

    @Test
    void the_segment_of_an_unfinished_creation_is_deleted() {
        writer.segment(1).sync();

        openAndClose();

        assertThat(storage.changes).contains("delete 1.wal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"an entry", "a damaged record", "a later number"})
    void any_other_segment_shows_that_the_identity_was_lost(String sign) {
        writer.segment(sign.equals("a later number") ? 2 : 1);
        if (sign.equals("an entry")) {
            writer.append(1);
        } else if (sign.equals("a damaged record")) {
            storage.bytesOf(MemoryStorage.segment(1))[60] ^= 1;
        }

        assertThatThrownBy(this::openAndClose).hasMessageStartingWith("/wal has segments but no identity file");
    }

    @Test
    void a_start_deletes_spare_and_prepared_files_and_no_others() {
        for (String name : List.of("spare-3", "spare-parts", "19700101-000001W.precreated", "a.discard", "notes")) {
            storage.files.put(MemoryStorage.DIRECTORY.resolve(name), new byte[0]);
        }

        openAndClose();

        assertThat(storage.names())
                .containsExactly("1.wal", "a.discard", "confirmed-1-1-2048", "identity", "notes", "spare-parts");
    }

    @Test
    void damage_that_is_seen_only_once_does_not_prevent_a_start() {
        openAndClose();
        byte[] identity = storage.bytesOf(MemoryStorage.DIRECTORY.resolve("identity"));
        storage.beforeCall = call -> identity[40] ^= call.equals("open identity") ? (byte) 1 : (byte) 0;

        openAndClose();

        assertThat(storage.names()).contains("2.wal");
    }
}
