package dev.binnacle.faults.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final String TEXT = "rate 7\r\n# gr\u00f6\u00dfer\r\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_byte_order_mark_names_the_encoding(Charset charset) throws IOException {
        assertThat(TextFile.read(Files.writeString(folder.resolve("file"), "\uFEFF" + TEXT, charset)))
                .isEqualTo(TEXT);
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, 2", "UTF-16LE, 1", "UTF-16BE, 1"})
    void other_bytes_are_refused_with_their_line(Charset charset, int line) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), TEXT, charset);

        assertThatThrownBy(() -> TextFile.read(file))
                .hasMessage(file + ": line " + line + " is not UTF-8; save the file as UTF-8");
    }
}
