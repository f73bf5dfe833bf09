package dev.binnacle.faults.injection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockFaultTest {
    @ParameterizedTest
    @CsvSource({
        "+60s, 0, +60.000",
        "+250ms, 9, +0.250",
        "-1h, 9, -3600.000",
        "x2, 0, +0.000",
        "x2, 3, +3.000",
        "x0.5, 3, -1.500"
    })
    void jumps_and_speeds_reach_libfaketime_as_plain_offsets(String change, long elapsedSeconds, String offset) {
        assertThat(ClockFault.offsetAfter(change, TimeUnit.SECONDS.toNanos(elapsedSeconds)))
                .isEqualTo(offset);
    }
}
