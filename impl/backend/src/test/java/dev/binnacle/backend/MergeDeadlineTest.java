package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MergeDeadlineTest {
    private static final long GIBIBYTE = 1L << 30;

    private final MergeDeadline deadline = new MergeDeadline();

    private long rateAt(long seconds, long waitingBytes, long fileBytes) {
        return deadline.bytesPerSecond(TimeUnit.SECONDS.toNanos(seconds), waitingBytes, fileBytes);
    }

    @Test
    void a_gibibyte_is_spread_over_eighty_seconds_and_then_nothing_limits_it() {
        assertThat(rateAt(100, GIBIBYTE, GIBIBYTE)).isEqualTo(GIBIBYTE / 80);
        assertThat(rateAt(140, GIBIBYTE / 2, GIBIBYTE)).isEqualTo(GIBIBYTE / 80);
        assertThat(rateAt(160, GIBIBYTE / 2, GIBIBYTE)).isEqualTo(GIBIBYTE / 40);
        assertThat(rateAt(180, 1, GIBIBYTE)).isEqualTo(MergeDeadline.UNLIMITED);
    }

    @Test
    void the_deadline_is_reached_once_writes_have_added_a_quarter_also_if_merges_have_freed_as_much() {
        rateAt(0, GIBIBYTE, GIBIBYTE);
        assertThat(rateAt(1, GIBIBYTE, GIBIBYTE + GIBIBYTE / 8)).isEqualTo(GIBIBYTE / 40);
        rateAt(2, GIBIBYTE, GIBIBYTE / 2);

        assertThat(rateAt(3, GIBIBYTE, GIBIBYTE / 2 + GIBIBYTE / 8)).isEqualTo(MergeDeadline.UNLIMITED);
    }

    @Test
    void merges_after_a_rest_have_a_deadline_of_their_own() {
        rateAt(0, 8 * GIBIBYTE, GIBIBYTE);
        assertThat(rateAt(1_000, 0, 8 * GIBIBYTE)).isZero();

        assertThat(rateAt(1_001, GIBIBYTE, 8 * GIBIBYTE)).isEqualTo(GIBIBYTE / 80);
    }
}
