package dev.binnacle.history.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Utf8TextTest {
    private static String read(byte[] file) throws IOException {
        try (Utf8Text text = new Utf8Text(new ByteArrayInputStream(file), new String(file, 0, 3, ISO_8859_1))) {
            return new String(text.readAllBytes(), UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, '\r\n'", "UTF-8, '\r'", "UTF-16, '\r\n'", "UTF-16, '\r'"})
    void a_first_line_of_any_length_ends_once(String charset, String end) throws IOException {
        for (int length = 1; length < 1_100; length++) {
            String first = "a".repeat(length - 1) + "ü";

            String text = read((first + end + "second").getBytes(Charset.forName(charset)));

            assertThat(text.replace("\r\n", "\n")).isEqualTo(first + "\nsecond");
        }
    }

    @Test
    void a_byte_that_is_no_text_is_marked_wherever_it_stands() throws IOException {
        for (int index = 1_000; index < 1_011; index++) {
            byte[] file = ("\n" + "a".repeat(1_010)).getBytes(UTF_8);
            file[index] = (byte) 0xff;

            assertThat(read(file).indexOf(Undecodable.MARK)).isEqualTo(index);
        }
    }
}
