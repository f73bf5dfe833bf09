package dev.binnacle.wal.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class IdentityFileTest {
    private static final Path FILE = MemoryStorage.DIRECTORY.resolve("identity");
    private static final IdentityFile SALTED = new IdentityFile(new WalIdentity(-1, 0xa1), "plain", -2, 5);

    private final MemoryStorage storage = new MemoryStorage();

    private Optional<IdentityFile> read() throws IOException {
        return IdentityFile.read(storage, MemoryStorage.DIRECTORY);
    }

    private static byte[] withChecksum(String lines) {
        CRC32C crc = new CRC32C();
        crc.update(lines.getBytes(UTF_8));
        return (lines + "crc32c " + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n").getBytes(UTF_8);
    }

    @Test
    void the_file_is_text_with_a_checksum_and_replaces_what_a_crash_has_left() throws IOException {
        storage.files.put(MemoryStorage.DIRECTORY.resolve("identity.new"), new byte[500]);
        storage.readBytesMax = 7;

        SALTED.write(MemoryStorage.DIRECTORY, storage);

        assertThat(storage.bytesOf(FILE)).isEqualTo(withChecksum("""
                binnacle write-ahead log, version 2
                cluster ffffffffffffffff
                member a1
                written by plain
                salt fffffffffffffffe
                from segment 5
                """));
        assertThat(read()).contains(SALTED);
        assertThat(storage.openCount).isZero();
    }

    @Test
    void any_changed_or_missing_byte_is_damage() throws IOException {
        SALTED.write(MemoryStorage.DIRECTORY, storage);
        byte[] whole = storage.bytesOf(FILE);

        for (int offset = 0; offset < whole.length; offset++) {
            byte[] changed = whole.clone();
            changed[offset] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, offset))) {
                storage.files.put(FILE, damaged);
                assertThatThrownBy(this::read).isInstanceOf(LogDamagedException.class);
            }
        }
    }

    @Test
    void another_version_with_a_valid_checksum_is_of_a_later_release() {
        storage.files.put(FILE, withChecksum("binnacle write-ahead log, version 3\nanything\n"));
        assertThatThrownBy(this::read).hasMessageStartingWith("/wal/identity belongs to a log of version 3,");

        storage.files.put(FILE, withChecksum("some other file that has a first line of this length\n"));
        assertThatThrownBy(this::read).isInstanceOf(LogDamagedException.class);
    }

    @Test
    void the_file_may_be_missing_until_the_log_has_a_second_record() throws IOException {
        storage.directories.add(MemoryStorage.DIRECTORY);
        storage.files.put(new ConfirmedEnd(1, 1, 2048).file(MemoryStorage.DIRECTORY), new byte[0]);
        assertThat(read()).isEmpty();

        storage.files.put(new ConfirmedEnd(1, 2, 2048).file(MemoryStorage.DIRECTORY), new byte[0]);

        assertThatThrownBy(this::read).hasMessageStartingWith("/wal was in use but has no identity file");
    }
}
