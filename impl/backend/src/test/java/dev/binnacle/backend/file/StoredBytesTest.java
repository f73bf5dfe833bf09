package dev.binnacle.backend.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.MvccKeyValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checksums and sizes of records and table entries. */
class StoredBytesTest {
    private static final Revision AT = new Revision(5, 1);

    private final byte[] record =
            KeyValueCodec.encode(AT, new MvccKeyValue(new byte[] {1, 2}, 3, 5, 4, new byte[] {6}, 7));
    private final byte[] entry = new TableEntry(new byte[] {1, 2}, new byte[] {3}).encode();

    private static byte[] flipped(byte[] bytes, int offset) {
        byte[] copy = bytes.clone();
        copy[offset] ^= 1;
        return copy;
    }

    @Test
    void every_flipped_byte_and_every_truncation_of_a_record_is_noticed() {
        assertThat(KeyValueCodec.isValid(AT, record)).isTrue();
        assertThat(KeyValueCodec.isValid(AT.next(), record)).isFalse();
        for (int offset = 0; offset < record.length; offset++) {
            assertThat(KeyValueCodec.isValid(AT, flipped(record, offset)))
                    .as("byte %d", offset)
                    .isFalse();
            assertThat(KeyValueCodec.isValid(AT, Arrays.copyOf(record, offset)))
                    .as("%d bytes", offset)
                    .isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"39, 0, true", "39, 3, true", "39, 4, false", "39, -1, false", "40, 2, false"})
    void the_sizes_in_a_record_must_fit_also_under_a_right_checksum(int sizeBytes, int keySizeBytes, boolean isValid) {
        ByteBuffer view = ByteBuffer.wrap(record).putInt(28, sizeBytes).putInt(32, keySizeBytes);
        CRC32C checksum = new CRC32C();
        checksum.update(AT.encode());
        checksum.update(record, 4, record.length - 4);
        view.putInt(0, (int) checksum.getValue());

        assertThat(KeyValueCodec.isValid(AT, record)).isEqualTo(isValid);
        assertThat(isDecoded(record)).isEqualTo(isValid);
    }

    @Test
    void a_record_in_a_buffer_is_checked_as_one_in_an_array() {
        assertThat(isDecoded(record)).isTrue();
        assertThat(isDecoded(KeyValueCodec.encode(AT, new MvccKeyValue(new byte[0], 3, 5, 4, new byte[0], 7))))
                .isTrue();
        for (int offset = 0; offset < record.length; offset++) {
            assertThat(isDecoded(flipped(record, offset))).as("byte %d", offset).isFalse();
            assertThat(isDecoded(Arrays.copyOf(record, offset)))
                    .as("%d bytes", offset)
                    .isFalse();
        }
    }

    private static boolean isDecoded(byte[] stored) {
        return KeyValueCodec.isValid(
                AT, ByteBuffer.allocateDirect(stored.length).put(stored));
    }

    @Test
    void every_flipped_byte_and_every_truncation_of_an_entry_is_noticed() {
        assertThat(TableEntry.decode(entry)).isNotNull();
        assertThat(TableEntry.decode(new TableEntry(new byte[0], new byte[0]).encode()))
                .isNotNull();
        for (int offset = 0; offset < entry.length; offset++) {
            assertThat(TableEntry.decode(flipped(entry, offset)))
                    .as("byte %d", offset)
                    .isNull();
            assertThat(TableEntry.decode(Arrays.copyOf(entry, offset)))
                    .as("%d bytes", offset)
                    .isNull();
        }
    }

    @Test
    void a_key_of_more_than_478_bytes_is_stored_as_its_beginning_and_its_hash() {
        byte[] longKey = new byte[600];
        Arrays.fill(longKey, (byte) 1);

        assertThat(TableEntry.databaseKey(new byte[478])).hasSize(478);
        assertThat(TableEntry.databaseKey(new byte[479])).hasSize(511);
        assertThat(TableEntry.databaseKey(longKey))
                .hasSize(511)
                .startsWith(Arrays.copyOf(longKey, 479))
                .endsWith(TableEntry.sha256().digest(longKey));
    }
}
