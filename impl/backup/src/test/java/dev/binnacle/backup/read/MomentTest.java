package dev.binnacle.backup.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HexFormat;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MomentTest {
    private static final Moment.AtPoint POINT = new Moment.AtPoint("000001-0000000a", 12, 9);

    @Test
    void a_token_ends_with_the_low_bits_of_its_checksum() {
        CRC32C crc = new CRC32C();
        crc.update("000001-0000000a:12:9".getBytes(UTF_8));

        assertThat(POINT.token())
                .isEqualTo("000001-0000000a:12:9:" + HexFormat.of().toHexDigits((short) crc.getValue()));
    }

    @Test
    void a_token_is_read_also_as_it_is_copied_from_a_sentence() {
        assertThat(Moment.AtPoint.isToken(" " + POINT.token() + "\n")).isTrue();
        assertThat(Moment.AtPoint.parse(" " + POINT.token().toUpperCase(Locale.ROOT) + ".\n"))
                .isEqualTo(POINT);
    }

    @ParameterizedTest
    @CsvSource({":12:, :13:, true", ":12:, :, false", "000001, s3://a, false"})
    void a_mistyped_token_is_refused(String right, String wrong, boolean looksRight) {
        String text = POINT.token().replace(right, wrong);

        assertThat(Moment.AtPoint.isToken(text)).isEqualTo(looksRight);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Moment.AtPoint.parse(text))
                .withMessageStartingWith("'" + text + "' is no point of a backup, or is mistyped");
    }
}
