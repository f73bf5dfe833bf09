package dev.binnacle.statemachine.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RestoreClockTest {
    /** Restored data carries these numbers, and a later release reads the date of the restore from its term. */
    @Test
    void revisions_and_terms_count_the_time_since_2025() {
        long timeMs = Instant.parse("2025-01-01T00:01:00Z").toEpochMilli();

        assertThat(RestoreClock.revisionAt(timeMs)).isEqualTo(6_000_000);
        assertThat(RestoreClock.termAt(timeMs)).isEqualTo(240);
    }
}
