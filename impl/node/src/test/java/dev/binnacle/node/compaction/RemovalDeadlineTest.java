package dev.binnacle.node.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovalDeadlineTest {
    private static final long START_NS = Long.MAX_VALUE - 5; // the clock may overflow

    private final RemovalDeadline deadline = new RemovalDeadline(1_000, Duration.ofMillis(10));

    private static long second(long seconds) {
        return START_NS + TimeUnit.SECONDS.toNanos(seconds);
    }

    /** The wait for watches can take another 30 s. */
    @ParameterizedTest
    @CsvSource({"1000, 16", "200000, 28", "1000000, 76", "10000000, 616"})
    void all_records_are_due_in_time_but_not_much_earlier(long recordCount, long seconds) {
        deadline.begin(recordCount, second(0));

        assertThat(deadline.dueCount(second(seconds / 2))).isBetween(recordCount * 4 / 10, recordCount * 6 / 10);
        assertThat(deadline.dueCount(second(seconds))).isGreaterThanOrEqualTo(recordCount);
    }

    @Test
    void a_further_compaction_does_not_delay_the_one_that_is_running() {
        deadline.begin(1_000_000, second(0));
        deadline.visited(800_000);
        deadline.begin(200_001, second(70));

        assertThat(deadline.dueCount(second(76))).isGreaterThanOrEqualTo(200_000);
    }

    @Test
    void a_compaction_inherits_neither_the_rate_nor_the_lead_of_one_that_has_ended() {
        deadline.begin(1_000_000, second(0));
        deadline.visited(1_000_000);
        deadline.end();
        deadline.begin(1_500, second(100));

        assertThat(deadline.dueCount(second(101))).isBetween(90L, 100L);
    }

    @Test
    void the_flags_of_the_operator_limit_the_rate() {
        RemovalDeadline limited = new RemovalDeadline(10, Duration.ofSeconds(1));
        limited.begin(1_000_000, second(0));

        assertThat(limited.dueCount(second(10))).isBetween(99L, 100L);
    }
}
