package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Membership;
import dev.binnacle.replication.storage.ChecksummedText;
import dev.binnacle.replication.storage.DiskSpace;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.replication.storage.MembershipCodec;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Labels, notes, headers and sizes. */
class SmallFormatsTest {
    @Test
    void every_flipped_byte_of_a_label_and_of_a_note_is_noticed() {
        Label label = new Label(-3, 5);
        ReturnNote note = new ReturnNote(label, 7, 9);

        assertThat(Label.decode(label.encode())).contains(label);
        assertThat(ReturnNote.decode(note.encode())).contains(note);
        assertThat(Label.decode(note.encode())).isEmpty();
        assertThat(ReturnNote.decode(label.encode())).isEmpty();
        for (int offset = 0; offset < note.encode().length; offset++) {
            assertThat(ReturnNote.decode(flipped(note.encode(), offset))).isEmpty();
            assertThat(Label.decode(flipped(label.encode(), offset % label.encode().length)))
                    .isEmpty();
        }
    }

    @Test
    void an_unknown_label_under_a_right_checksum_is_of_a_later_release_and_a_damaged_one_is_not() {
        byte[] known = new Label(3, 5).encode();

        assertThat(List.of(ChecksummedText.encode("a new kind of label\n"), known, flipped(known.clone(), 0)))
                .map(Label::isOfLaterRelease)
                .containsExactly(true, false, false);
    }

    private static byte[] flipped(byte[] bytes, int offset) {
        bytes[offset] ^= 1;
        return bytes;
    }

    @Test
    void the_header_of_a_snapshot_has_voters_learners_and_a_size() {
        byte[] header = MembershipCodec.encode(new Membership(List.of(1L, 2L), List.of(3L)), 99);

        assertThat(header)
                .isEqualTo(ByteBuffer.allocate(40)
                        .putInt(2)
                        .putLong(1)
                        .putLong(2)
                        .putInt(1)
                        .putLong(3)
                        .putLong(99)
                        .array());
        assertThat(MembershipCodec.databaseSizeBytes(header)).isEqualTo(99);
    }

    @ParameterizedTest
    @CsvSource({"-1, 100, false", "0, 16, true", "2, 19, false", "65536, 600000, true", "65537, 600000, false"})
    void the_number_of_members_in_a_header_is_bounded(int count, int sizeBytes, boolean isAccepted) {
        byte[] header = ByteBuffer.allocate(sizeBytes).putInt(count).array();

        if (isAccepted) {
            assertThat(MembershipCodec.databaseSizeBytes(header)).isZero();
        } else {
            assertThatThrownBy(() -> MembershipCodec.databaseSizeBytes(header))
                    .hasMessageContaining("not the bytes for them");
        }
    }

    @Test
    void the_reserve_of_a_disk_is_a_sixteenth_and_at_most_320_mebibytes(@TempDir Path directory) {
        DiskSpace small = new DiskSpace(1_600, 300);
        DiskSpace large = new DiskSpace(1L << 40, (320L << 20) + 199);
        DiskSpace asTightAsSmall = new DiskSpace(3_200, 400);

        assertThat(small.reserveBytes()).isEqualTo(100);
        assertThat(List.of(small.tighter(large), large.tighter(small))).containsOnly(large);
        assertThat(small.tighter(asTightAsSmall)).isEqualTo(small);
        assertThat(DiskSpace.of(directory).sizeBytes()).isPositive();
    }

    @Test
    void the_places_in_a_data_dir_stay_where_earlier_releases_and_the_manual_have_them() {
        DataDir dataDir = DataDir.at(Path.of("d"));

        assertThat(List.of(
                        dataDir.backupTimeline(),
                        dataDir.manyKeysMark(),
                        dataDir.certificates("peer"),
                        dataDir.whileRestoring().database(),
                        dataDir.etcdSnapBeforeMove()))
                .containsExactly(
                        Path.of("d/member/backup-timeline"),
                        Path.of("d/member/many-keys"),
                        Path.of("d/fixtures/peer"),
                        Path.of("d/member.restoring/member/kv"),
                        Path.of("d/member/snap-before-move"));
    }
}
