package dev.binnacle.backup.ship;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShippingStateTest {
    @ParameterizedTest
    @CsvSource({
        "SEARCHING, false, WITHOUT_CHANGES BEHIND FOLLOWING WRITING STANDING_IN",
        "REFUSED, false, CHECKING WITHOUT_CHANGES BEHIND FOLLOWING WRITING STANDING_IN",
        "CHECKING, true, CHECKING WITHOUT_CHANGES",
        "BEHIND, true, CHECKING WITHOUT_CHANGES",
        "WITHOUT_CHANGES, true, CHECKING WITHOUT_CHANGES",
        "FOLLOWING, true, WITHOUT_CHANGES",
        "STANDING_IN, true, WITHOUT_CHANGES",
        "WRITING, true, ''"
    })
    void a_state_allows_only_its_moves(ShippingState state, boolean hasTimeline, String barred) {
        assertThat(state.hasTimeline()).isEqualTo(hasTimeline);
        for (ShippingState next : ShippingState.values()) {
            assertThat(state.mayBecome(next)).as("to %s", next).isEqualTo(!barred.contains(next.name()));
        }
    }
}
