package dev.binnacle.replication.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DataDirRecordTest {
    private static final String VERSION_2 = """
            binnacle data dir, version 2
            id f00000000000000d
            generation 2
            origin restored
            history 0
            stage labelling
            former-id 0
            peer 8e9e05c52164694d 1 2b
            url https://m2:2380
            crc32c eaf46678
            """;

    @Test
    void a_rival_is_stored_in_a_line_of_its_own() throws StartException {
        DataDirRecord record = DataDirRecord.create(new Random(1), 0, DataDirRecord.Origin.EMPTY, List.of())
                .with(Note.RIVAL, "http://m2:2380")
                .with(Note.DOUBTED, true);

        assertThat(new String(record.encode(), StandardCharsets.UTF_8)).contains("\nrival http://m2:2380\n");
        assertThat(DataDirRecord.decode(record.restoredAt(7).encode()).map(DataDirRecord::notes))
                .contains(Map.of(Note.RESTORED_AT, "7", Note.RIVAL, "http://m2:2380", Note.DOUBTED, "yes"));
    }

    /** Earlier releases skip the line that they do not know, so a member can go back to them. */
    private static final String VERSION_2_WITH_TIME = """
            binnacle data dir, version 2
            id f00000000000000d
            generation 2
            origin restored
            history 0
            stage labelling
            former-id 0
            restored-at 1798972400000
            peer 8e9e05c52164694d 1 2b
            url https://m2:2380
            crc32c ef2bb75d
            """;

    private static final String VERSION_1 = """
            binnacle data dir, version 1
            id f00000000000000d
            generation 2
            origin restored
            peer 8e9e05c52164694d 1 2b
            url https://m2:2380
            crc32c 1178d1f2
            """;

    @Test
    void version_1_is_read_and_version_2_is_written() throws StartException {
        var record = new DataDirRecord(
                        0xf00000000000000dL,
                        2,
                        DataDirRecord.Origin.RESTORED,
                        0,
                        DataDirRecord.Stage.LABELLING,
                        0,
                        new TreeMap<>(),
                        List.of(URI.create("https://m2:2380")),
                        Map.of())
                .withPeer(0x8e9e05c52164694dL, new DataDirRecord.KnownDataDir(1, 0x2b));

        assertThat(DataDirRecord.decode(VERSION_1.getBytes(UTF_8))).contains(record);
        assertThat(record.encode()).asString(UTF_8).isEqualTo(VERSION_2);
        assertThat(DataDirRecord.decode(VERSION_2.getBytes(UTF_8))).contains(record);
    }

    @Test
    void the_time_of_a_restore_is_one_more_line_of_version_2() throws StartException {
        var record =
                DataDirRecord.decode(VERSION_2.getBytes(UTF_8)).orElseThrow().restoredAt(1_798_972_400_000L);

        assertThat(record.encode()).asString(UTF_8).isEqualTo(VERSION_2_WITH_TIME);
        assertThat(DataDirRecord.decode(VERSION_2_WITH_TIME.getBytes(UTF_8))).contains(record);
    }

    @Test
    void every_flipped_bit_and_every_truncation_is_noticed() throws StartException {
        byte[] whole = VERSION_1.getBytes(UTF_8);

        for (int bit = 0; bit < Byte.SIZE * whole.length; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));

            assertThat(DataDirRecord.decode(flipped)).isEmpty();
            assertThat(DataDirRecord.decode(Arrays.copyOf(whole, bit / Byte.SIZE)))
                    .isEmpty();
        }
    }

    @Test
    void a_later_version_is_refused_and_not_taken_for_damage() {
        byte[] later = ChecksummedText.encode("binnacle data dir, version 3\n");

        assertThatThrownBy(() -> DataDirRecord.decode(later)).hasMessageContaining("written by a later release");
    }
}
