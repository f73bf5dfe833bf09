package dev.binnacle.backup.ship;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShippingPolicyTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"16, 4, 2", "256, 16, 8", "8192, 64, 16"})
    void the_memory_of_a_backup_grows_with_the_heap_within_bounds(long heapMib, long journalMib, long mergeMib) {
        ShippingPolicy policy = ShippingPolicy.of(
                ShippingPolicy.INTERVAL, ShippingPolicy.BASE_INTERVAL, RetentionPolicy.DEFAULT, heapMib * MIB);

        assertThat(policy.journalBytesMax()).isEqualTo(journalMib * MIB);
        assertThat(16L * policy.partBytes()).isEqualTo(journalMib * MIB);
        assertThat(policy.mergeBytes()).isEqualTo(mergeMib * MIB);
    }

    @ParameterizedTest
    @CsvSource({"1, 8, 4", "6, 8, 6", "6, 336, 24"})
    void an_idle_store_gets_a_base_twice_in_the_window_and_at_least_daily(
            long baseHours, long windowHours, long hours) {
        ShippingPolicy policy = ShippingPolicy.of(
                ShippingPolicy.INTERVAL,
                Duration.ofHours(baseHours),
                RetentionPolicy.of(Duration.ofHours(windowHours)),
                MIB);

        assertThat(policy.idleBaseIntervalMs()).isEqualTo(hours * TestMember.HOUR_MS);
    }

    @ParameterizedTest
    @CsvSource({"-1, 0, 0", "0, -1, 0", "0, 0, -1"})
    void no_count_of_kept_bases_is_negative(int daily, int weekly, int monthly) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RetentionPolicy(Duration.ofDays(1), daily, weekly, monthly))
                .withMessageContaining("cannot be negative");
    }
}
