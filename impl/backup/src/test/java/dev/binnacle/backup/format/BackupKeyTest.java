package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.store.storage.EtcdRecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupKeyTest {
    private static final String SECRET = "k".repeat(32);

    @TempDir
    Path directory = Path.of("set by JUnit");

    private static long hmacOf(String purpose, byte[] input) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
        mac.update(purpose.getBytes(UTF_8));
        return ByteBuffer.wrap(mac.doFinal(input)).getLong();
    }

    @Test
    void no_file_means_no_encryption() throws IOException {
        BackupKey key = BackupKey.read("");

        assertThat(key.encrypts()).isFalse();
        assertThat(key.id()).isZero();
        assertThat(KEY.encrypts()).isTrue();
    }

    @Test
    void ids_fingerprints_and_the_keys_of_files_are_those_of_the_format() throws GeneralSecurityException {
        byte[] salt = {1, 2};

        assertThat(KEY.id()).isEqualTo(hmacOf("id:", new byte[0]) | 1);
        assertThat(KEY.fingerprint(recordOf(2)))
                .isEqualTo((hmacOf("record:", EtcdRecordCodec.encodeKeyValue(recordOf(2))) >>> 16) | 1);
        assertThat(ByteBuffer.wrap(KEY.keyOfFile(salt).getEncoded()).getLong()).isEqualTo(hmacOf("file:", salt));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_with_a_byte_order_mark_and_line_ends_has_the_same_key(Charset charset) throws IOException {
        Path file = Files.write(directory.resolve("key"), ("\uFEFF" + SECRET + "\r\n").getBytes(charset));

        assertThat(BackupKey.read(file.toString()).id()).isEqualTo(KEY.id());
    }

    @Test
    void every_byte_of_a_key_that_is_no_text_counts() {
        byte[] spaces = (" ".repeat(31) + "\0").getBytes(UTF_8);
        byte[] tabs = ("\t".repeat(31) + "\0").getBytes(UTF_8);

        assertThat(BackupKey.of(spaces).id()).isNotEqualTo(BackupKey.of(tabs).id());
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "31, false", "32, true", "65536, true", "65537, false"})
    void a_key_has_32_bytes_to_64_kibibytes(int sizeBytes, boolean isValid) throws IOException {
        String file = Files.writeString(directory.resolve("key"), "k".repeat(sizeBytes))
                .toString();

        if (isValid) {
            assertThat(BackupKey.read(file).encrypts()).isTrue();
        } else {
            assertThatIOException()
                    .isThrownBy(() -> BackupKey.read(file))
                    .withMessage("the key file " + file + " has " + sizeBytes + " bytes, and needs 32 to 65536;"
                            + " create one with 'openssl rand -base64 32'");
        }
    }

    @Test
    void a_file_that_cannot_be_read_is_named_with_the_cause() {
        assertThatIOException()
                .isThrownBy(() -> BackupKey.read(directory + "/missing"))
                .withMessageStartingWith("there is no key file " + directory + "/missing; create one");
        assertThatIOException()
                .isThrownBy(() -> BackupKey.read(directory.toString()))
                .withMessageStartingWith("cannot read the key file " + directory + ": ")
                .withMessageNotContaining("permission denied");
    }
}
