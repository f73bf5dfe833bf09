package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.OTHER_KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files are named {@code a}, so their size of the content is at offset 12, and that of the salt at 16. */
class EnvelopeTest {
    private static final byte[] CONTENT = "content".getBytes(UTF_8);

    private static byte[] seal(String name, BackupKey key) {
        return Envelope.seal(name, ByteBuffer.wrap(CONTENT), key, new Random(1));
    }

    /** Sets the last four bytes to the checksum of the others. */
    private static byte[] withChecksum(byte[] file) {
        CRC32C crc = new CRC32C();
        crc.update(file, 0, file.length - Integer.BYTES);
        ByteBuffer.wrap(file).putInt(file.length - Integer.BYTES, (int) crc.getValue());
        return file;
    }

    private static byte[] changed(byte[] file, int offset, String hex) {
        ByteBuffer.wrap(file).put(offset, HexFormat.of().parseHex(hex));
        return withChecksum(file);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 7", "true, 5000", "false, 0", "false, 7", "false, 5000"})
    void any_content_is_opened_as_it_was_sealed(boolean isEncrypted, int sizeBytes) throws IOException {
        BackupKey key = isEncrypted ? KEY : BackupKey.NONE;
        byte[] bytes = new byte[sizeBytes + 5];
        new Random(1).nextBytes(bytes);
        ByteBuffer content = ByteBuffer.wrap(bytes).slice(3, sizeBytes + 2).position(2);

        byte[] file = Envelope.seal("a", content.duplicate(), key, new Random(1));

        assertThat(Envelope.open("a", file, key)).isEqualTo(content);
        assertThat(Envelope.isEncrypted("a", file)).isEqualTo(isEncrypted);
    }

    @Test
    void a_file_and_a_note_have_the_header_of_format_2() {
        String magic = HexFormat.of().formatHex("BINNBKUP".getBytes(UTF_8));

        assertThat(HexFormat.of().formatHex(seal("a", KEY))).startsWith(magic + "020001610000000710");
        assertThat(HexFormat.of().formatHex(Envelope.sealNote("a", ByteBuffer.wrap(CONTENT))))
                .startsWith(magic + "020001610000000700");
    }

    @Test
    void each_encrypted_file_has_a_salt_of_its_own() {
        assertThat(Envelope.seal("a", ByteBuffer.wrap(CONTENT), KEY, new Random(2)))
                .isNotEqualTo(seal("a", KEY));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | 00 | is no file of a backup",
                "8 | 00 | has format 0, and this release reads the formats up to 2",
                "8 | 03 | has format 3, and this release reads the formats up to 2",
                "9 | ffff | ends within its header",
                "11 | 0a | is in the wrong place: it was written as ?",
                "12 | 00000006 | is damaged: its content cannot be decompressed",
                "12 | 00000008 | is damaged: its content cannot be decompressed",
                "12 | ffffffff | is damaged: its content cannot be decompressed",
                "12 | 7fffffff | is damaged: its content cannot be decompressed",
                "16 | ff | is damaged: its content cannot be decompressed",
                "17 | 00 | is damaged: its content cannot be decompressed"
            })
    void a_wrong_header_is_refused_although_the_checksum_is_right(int offset, String hex, String problem) {
        byte[] file = changed(seal("a", BackupKey.NONE), offset, hex);

        assertThatIOException()
                .isThrownBy(() -> Envelope.open("a", file, BackupKey.NONE))
                .withMessageStartingWith("a " + problem);
    }

    @ParameterizedTest
    @CsvSource({"19, its checksum is wrong", "20, ends within its header", "21, cannot be decompressed"})
    void a_file_that_ends_early_is_refused_although_the_checksum_is_right(int sizeBytes, String problem) {
        byte[] file = withChecksum(Arrays.copyOf(seal("a", BackupKey.NONE), sizeBytes));

        assertThatThrownBy(() -> Envelope.open("a", file, BackupKey.NONE))
                .isInstanceOf(DamagedBackupException.class)
                .hasMessageEndingWith(problem);
    }

    @Test
    void only_the_key_of_a_file_opens_it_and_a_key_opens_no_plain_or_renamed_file() {
        assertNotOpened(seal("a", KEY), OTHER_KEY);
        assertNotOpened(seal("a", KEY), BackupKey.NONE);
        assertNotOpened(seal("a", BackupKey.NONE), KEY);
        assertNotOpened(changed(seal("b", KEY), 11, "61"), KEY);
    }

    private static void assertNotOpened(byte[] file, BackupKey key) {
        assertThatIOException()
                .isThrownBy(() -> Envelope.open("a", file, key))
                .withMessage("a was changed, or not written with the key of its timeline");
    }

    @Test
    void a_merged_file_has_its_files_as_they_were_sealed_and_in_their_order() throws IOException {
        List<byte[]> files = List.of(seal("c", KEY), seal("b", KEY));

        Map<String, byte[]> split = Envelope.split("a", Envelope.merge("a", files));

        assertThat(split.keySet()).containsExactly("c", "b");
        assertThat(split.values()).containsExactlyElementsOf(files);
    }

    @ParameterizedTest
    @CsvSource({
        "12, 00000000, is no merged file",
        "16, 01, is no merged file",
        "17, 7fffffff, ends within one of its files",
        "17, ffffffff, ends within one of its files",
        "17, 00000001, ends within one of its files"
    })
    void a_merged_file_with_a_wrong_size_is_refused(int offset, String hex, String problem) {
        byte[] file = changed(Envelope.merge("a", List.of(seal("b", KEY))), offset, hex);

        assertThatIOException().isThrownBy(() -> Envelope.split("a", file)).withMessage("a " + problem);
    }
}
