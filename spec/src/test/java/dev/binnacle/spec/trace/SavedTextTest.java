package dev.binnacle.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    private static final String LINE = "1 start 0 0 0 0 - 1,2,3 - applied 0 1,2,3 = FOLLOWER 0 0 0 0 0";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_trace_is_read_as_its_mark_says_and_with_blank_lines(String charset, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("t"), "\uFEFF\r\n" + LINE + " \r\n\r\n", Charset.forName(charset));

        assertThat(TraceMerger.read(List.of(file)).lines()).containsExactly(TraceLine.parse("t:2", LINE));
    }

    @Test
    void a_line_in_another_encoding_is_named(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("s"), "settle\r\ntimeout m1 # caf\u00e9\nsettle", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> SavedText.read(file)).hasMessage("line 2 is not UTF-8 text; save the file as UTF-8");
    }

    @Test
    void utf_16_without_a_mark_is_refused_with_the_name_of_the_trace(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("t"), LINE, StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> TraceMerger.read(List.of(file)))
                .hasMessageStartingWith(file + ": line 1 is not UTF-8");
    }

    @Test
    void a_non_breaking_space_separates_words(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("s"), "timeout\u00a0m1");

        assertThat(SavedText.read(file)).isEqualTo("timeout m1");
    }

    @Test
    void a_huge_script_is_refused_with_the_limit(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("s");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(1L << 30);
        }

        assertThatThrownBy(() -> SavedText.read(file)).hasMessage("it exceeds the limit of 256 MiB");
    }
}
