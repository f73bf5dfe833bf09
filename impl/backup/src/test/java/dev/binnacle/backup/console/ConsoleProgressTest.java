package dev.binnacle.backup.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class ConsoleProgressTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private long nowMs = 5_000;

    @Test
    void a_line_is_printed_every_two_seconds() {
        LongConsumer onRead =
                new ConsoleProgress(new PrintStream(out, true, UTF_8), () -> nowMs).begin("reading", 4_000_000_000L);

        for (long pauseMs : new long[] {1_999, 1, 1_999, 1}) {
            nowMs += pauseMs;
            onRead.accept(500_000_000);
        }

        assertThat(out.toString(UTF_8).lines())
                .containsExactly("reading: 1,000 of 4,000 MB (25 %)", "reading: 2,000 of 4,000 MB (50 %)");
    }
}
