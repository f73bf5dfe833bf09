package dev.binnacle.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.members.RestoreClock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RescueTest {
    private static final long ORDER_MS = 1_800_000_000_000L;

    /** All times are in milliseconds after the order. */
    @ParameterizedTest
    @CsvSource({
        "never restored, , , 60000, true",
        "restored before the order, -60000, -60000, 60000, true",
        "restored in the second that the order names, 900, , 60000, true",
        "restored later with a low term, 30000, , 60000, false",
        "restored later by a release without the date, , 30000, 60000, false",
        "restored at the time of the order, , 0, 60000, false",
        "restored one term earlier, , -250, 60000, true",
        "a clock is ahead by the tolerance, , 62000, 60000, false",
        "a clock is ahead by one term more, , 62250, 60000, true",
        "a wrong clock has raised the term, -60000, 28800000, 60000, true",
        "has run under this order with a term from a wrong clock, 0, 28800000, 60000, false",
        "has run under this order and its clock is behind, 0, 5000, -28800000, false"
    })
    void an_order_applies_only_once_and_not_to_later_restores(
            String data, @Nullable Long restoredMs, @Nullable Long termMs, long nowMs, boolean isOutdated) {
        long term = termMs == null ? 3 : RestoreClock.termAt(ORDER_MS + termMs);
        long restoredAtMs = restoredMs == null ? 0 : ORDER_MS + restoredMs;

        assertThat(new Rescue("m1", ORDER_MS).isOutdated(restoredAtMs, term, ORDER_MS + nowMs))
                .as(data)
                .isEqualTo(isOutdated);
    }
}
