package dev.binnacle.backup.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.location.TransientTargetException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleRetriesTest {
    private long nowMs;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ConsoleRetries retries = new ConsoleRetries(
            Duration.ofMinutes(5), new PrintStream(out, true, UTF_8), () -> nowMs, pauseMs -> nowMs += pauseMs);

    private long failUntil(long endMs, IOException failure) throws IOException {
        return retries.run(() -> {
            if (nowMs < endMs) {
                throw failure;
            }
            return nowMs;
        });
    }

    @Test
    void an_outage_is_waited_out_with_a_line_about_every_ten_seconds() throws IOException {
        assertThat(failUntil(20_000, new TransientTargetException("busy", false)))
                .isEqualTo(23_750);

        assertThat(out.toString(UTF_8).lines())
                .containsExactly(
                        "warning: busy; trying again for up to 300 s", "warning: busy; trying again for up to 289 s");
    }

    @ParameterizedTest
    @CsvSource({"false, 300", "true, 15"})
    void it_gives_up_after_the_stated_time(boolean isLikelyPermanent, int seconds) {
        assertThatIOException()
                .isThrownBy(() -> failUntil(Long.MAX_VALUE, new TransientTargetException("busy", isLikelyPermanent)))
                .withMessage("busy; gave up after " + seconds + " s");
    }

    @Test
    void another_failure_is_not_repeated() {
        assertThatIOException()
                .isThrownBy(() -> failUntil(1, new IOException("denied")))
                .withMessage("denied");
    }
}
