package dev.binnacle.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.Point.Timing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileKindTest {
    private static final Point POINT = new Point(1_234_567, 8, 9);

    private static <F extends BackupFile> void assertNamed(FileKind<F> kind, F file, String name) {
        assertThat(file.name()).isEqualTo(name).startsWith(kind.folder()).startsWith(kind.prefix(1_234_567));
        assertThat(kind.parse(name)).contains(file);
        assertThat(kind.folder()).isEqualTo(name.substring(0, name.indexOf('/') + 1));
    }

    @Test
    void each_kind_has_the_names_of_the_format() {
        String point = "0000000000001234567_8_9";
        String folders = "0000000000001/234/";

        assertNamed(FileKind.BASES, new BackupFile.Base(POINT, 1, 2), "bases/" + point + "_1_2");
        assertNamed(
                FileKind.CHANGES,
                new BackupFile.Changes(POINT, 1, 2, 3, 4, false),
                "changes/" + folders + point + "_1_2_3_4");
        assertNamed(FileKind.MERGED, new BackupFile.Changes(POINT, 1, 2, 3, 4, true), "merged/" + point + "_1_2_3_4");
        assertNamed(FileKind.HASHES, new BackupFile.Hash(POINT, 1), "hashes/" + folders + point + "_1");
        assertNamed(FileKind.KEPT, new BackupFile.KeptFrom(POINT), "kept/" + point);
        assertNamed(FileKind.VERIFICATIONS, new BackupFile.Verification(POINT, 1), "verified/" + point + "_1");
    }

    @ParameterizedTest
    @CsvSource({
        "9, DOUBTED, -9, DOUBTED",
        "0, DOUBTED, -1, DOUBTED",
        "9, LATE, 9, EXACT",
        "0, EXACT, 0, EXACT",
        "-9, EXACT, 0, EXACT"
    })
    void only_a_doubted_time_has_a_minus_sign(long timeMs, Timing timing, long written, Timing read) {
        String name = new BackupFile.KeptFrom(new Point(0, 8, timeMs, timing)).name();

        assertThat(name).endsWith("_8_" + written);
        assertThat(FileKind.KEPT.parse(name)).map(BackupFile::point).contains(new Point(0, 8, Math.abs(written), read));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bases/0000000000000000001_8_9",
                "kept/0000000000000000001_8",
                "kept/0000000000000000001_8_9_1",
                "kept/0000000000000000001_8_x",
                "kept/1_8_9",
                "kept/-1_8_9",
                "kept/a/0000000000000000001_8_9"
            })
    void another_name_is_no_file(String name) {
        assertThat(FileKind.KEPT.parse(name)).isEmpty();
    }

    @Test
    void a_part_is_named_by_its_folder_and_its_number() {
        PartFolder folder = new PartFolder(12, -1);

        assertThat(folder.nameOf(3)).isEqualTo("parts/0000000000000000012_ffffffffffffffff/3");
        assertThat(PartFolder.ofPart(folder.nameOf(3))).contains(folder);
        assertThat(PartFolder.ofPart(folder.name())).isEmpty();
    }
}
