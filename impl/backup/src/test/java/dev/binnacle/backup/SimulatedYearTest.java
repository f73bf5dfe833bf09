package dev.binnacle.backup;

import dev.binnacle.backup.ship.ShippingPolicy;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs a {@link LongRun}. The quick ones write less often than Kubernetes, and ship each write at once. */
class SimulatedYearTest {
    @Test
    void a_backup_is_left_alone_for_two_months() throws IOException {
        new LongRun(1, Duration.ofDays(60), Duration.ofMinutes(10), LongRun.Expiry.LIFECYCLE_RULE).run(40);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"2, LIFECYCLE_RULE", "3, PERIODIC_BASES"})
    void a_backup_is_left_alone_for_a_year(long seed, LongRun.Expiry expiry) throws IOException {
        new LongRun(seed, Duration.ofDays(365), Duration.ofMinutes(10), expiry).run(200);
    }

    @Test
    @Tag("exhaustive")
    void a_backup_is_left_alone_for_a_year_with_a_write_and_a_file_each_second() throws IOException {
        new LongRun(4, Duration.ofDays(365), ShippingPolicy.INTERVAL, LongRun.Expiry.LIFECYCLE_RULE).run(200);
    }
}
