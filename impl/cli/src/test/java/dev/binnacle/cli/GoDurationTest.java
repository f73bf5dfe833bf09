package dev.binnacle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GoDurationTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "300ms, 300000000",
        "1.5h, 5400000000000",
        "2h45m, 9900000000000",
        "1m0.5s, 60500000000",
        "10us, 10000",
        "-1s, -1000000000",
        ".5s, 500000000",
        "7ns, 7"
    })
    void a_duration_is_read_as_go_reads_it(String text, long ns) {
        assertThat(GoDuration.parseNs(text)).contains(ns);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "1x", "1s2", "h1", "1 s", "--1s", "99999999999h"})
    void anything_else_is_not_a_duration(String text) {
        assertThat(GoDuration.parseNs(text)).isEmpty();
    }
}
