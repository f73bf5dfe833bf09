package dev.binnacle.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The tests of {@link MutatedExample}. Only a worker runs them. */
class ExampleChecks {
    @Test
    void far() {
        assertThat(MutatedExample.isAdult(40)).isTrue();
    }

    @Test
    void boundary() {
        assertThat(MutatedExample.isAdult(18)).isTrue();
    }

    @Test
    void loop() {
        assertThat(MutatedExample.reachesZero(3)).isTrue();
    }
}
