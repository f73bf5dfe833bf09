package dev.binnacle.node.space;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FullnessTest {
    @ParameterizedTest
    @CsvSource({
        "ROOMY, 2559, ROOMY",
        "ROOMY, 2560, NEARLY_FULL",
        "NEARLY_FULL, 3199, NEARLY_FULL",
        "NEARLY_FULL, 3200, FULL",
        "FULL, 3099, NEARLY_FULL",
        "FULL, 3100, FULL",
        "FULL, 3599, FULL",
        "FULL, 3600, OVERFULL",
        "FULL, 3999, OVERFULL",
        "FULL, 4000, EXHAUSTED"
    })
    void a_limit_of_3200_bytes_is_reached_in_steps_and_left_only_with_some_room(
            Fullness before, long usedBytes, Fullness next) {
        assertThat(before.ofUse(usedBytes, 3_200)).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({
        "ROOMY, 1600, ROOMY",
        "ROOMY, 1599, NEARLY_FULL",
        "NEARLY_FULL, 800, NEARLY_FULL",
        "NEARLY_FULL, 799, FULL",
        "FULL, 900, NEARLY_FULL",
        "FULL, 899, FULL",
        "FULL, 400, FULL",
        "FULL, 399, OVERFULL",
        "FULL, 200, OVERFULL",
        "FULL, 199, EXHAUSTED"
    })
    void a_reserve_of_800_bytes_is_used_up_in_steps_and_restored_only_with_some_room(
            Fullness before, long freeBytes, Fullness next) {
        assertThat(before.ofDisk(freeBytes, 800)).isEqualTo(next);
    }
}
