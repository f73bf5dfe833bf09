package dev.binnacle.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.history.input.LineLimit;
import dev.binnacle.history.input.Numbers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LongLineTest {
    private static final Path FILE = Path.of("history");

    private static final class EndlessSpaces extends InputStream {
        @Override
        public int read() {
            return ' ';
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            Arrays.fill(bytes, offset, offset + length, (byte) ' ');
            return length;
        }
    }

    private static void read(InputStream content) throws IOException, MalformedHistoryException {
        HistoryReader.read(FILE, HistoryReader.open(FILE, content));
    }

    private static InputStream streamOf(String text) {
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"{:process 0 :value", "{\"process\":0,\"value\":"})
    void an_endless_line_is_refused_with_the_limit(String start) {
        assertThatThrownBy(() -> read(new SequenceInputStream(streamOf(start), new EndlessSpaces())))
                .hasMessageContaining("history:1: the line exceeds the limit of 512 MiB");
    }

    @Test
    void the_limit_counts_anew_for_each_operation_and_each_line() throws IOException {
        LineLimit limit = new LineLimit();
        limit.count(0, 1);

        assertThatCode(() -> {
                    limit.count(LineLimit.BYTES_MAX, 1);
                    limit.startOperation();
                    limit.count(LineLimit.BYTES_MAX, 1);
                    limit.count(1, 2);
                    limit.count(LineLimit.BYTES_MAX, 2);
                })
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> limit.count(1, 2)).hasMessageContaining("the limit of 512 MiB");
    }

    @Test
    void a_number_of_millions_of_digits_is_refused_with_the_limit() {
        String line = "{\"process\":0,\"value\":" + "7".repeat(Numbers.DIGITS_MAX + 1) + "}";

        assertThatThrownBy(() -> read(streamOf(line))).hasMessageContaining("the limit of 2000000 digits");
    }
}
