package dev.binnacle.backup;

import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a {@link LongRun}. The quick ones write less often than Kubernetes, and ship each write at once. */
@Tag("full")
class SimulatedYearTest {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration RARELY = Duration.ofMinutes(15);

    @Test
    void a_backup_is_left_alone_for_two_months() throws IOException {
        new LongRun(Seeds.of(1), Duration.ofDays(60), RARELY, RARELY, LongRun.Expiry.LIFECYCLE_RULE).run(40);
    }

    @Tag("exhaustive")
    @ParameterizedTest
    @CsvSource({"2, LIFECYCLE_RULE", "3, PERIODIC_BASES"})
    void a_backup_is_left_alone_for_a_year(long seed, LongRun.Expiry expiry) throws IOException {
        new LongRun(Seeds.of(seed), YEAR, RARELY, RARELY, expiry).run(200);
    }

    @Test
    @Tag("exhaustive")
    void a_backup_is_left_alone_for_a_year_with_a_write_each_second() throws IOException {
        new LongRun(Seeds.of(4), YEAR, Duration.ofSeconds(1), Duration.ofMinutes(1), LongRun.Expiry.LIFECYCLE_RULE)
                .run(200);
    }
}
