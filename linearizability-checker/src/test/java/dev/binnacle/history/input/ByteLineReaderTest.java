package dev.binnacle.history.input;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ByteLineReaderTest {
    private static final int BYTES_MAX = 1 << 16;

    @Test
    void a_line_of_the_limit_is_read_and_a_longer_one_is_refused() throws IOException {
        String longest = "a".repeat(BYTES_MAX);
        String text = "short\n" + longest + "\n" + longest + "b\n";
        ByteLineReader lines = new ByteLineReader(new ByteArrayInputStream(text.getBytes(US_ASCII)), BYTES_MAX);

        assertThat(lines.next()).isTrue();
        assertThat(lines.next()).isTrue();
        assertThat(lines.text()).asString(US_ASCII).isEqualTo(longest + "\n");
        assertThatThrownBy(lines::next).hasMessageStartingWith("line 3 exceeds the limit");
    }
}
