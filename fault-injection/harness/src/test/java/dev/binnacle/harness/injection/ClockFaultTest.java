package dev.binnacle.harness.injection;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.harness.host.ClockFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockFaultTest {
    @ParameterizedTest
    @CsvSource({
        "60000, 1, 0, +60.000",
        "250, 1, 9000, +0.250",
        "-3600000, 1, 9000, -3600.000",
        "0, 2, 0, +0.000",
        "0, 2, 3000, +3.000",
        "0, 0.5, 3000, -1.500"
    })
    void jumps_and_speeds_reach_libfaketime_as_plain_offsets(
            long shiftMs, double speed, long elapsedMs, String offset, @TempDir Path directory) throws IOException {
        ClockFault.Change change = new ClockFault.Change(MILLISECONDS.toNanos(shiftMs), speed);

        new ClockFile(directory, "n1").create().setOffset(change.offsetNsAfter(MILLISECONDS.toNanos(elapsedMs)));

        assertThat(directory.resolve("clocks/n1")).hasContent(offset);
    }
}
