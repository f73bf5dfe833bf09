package dev.binnacle.faults.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.reports.run.RunVerdict;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeighbourOutcomeTest {
    private static List<NeighbourOutcome> outcomes(String fate, int connectionCount) {
        return List.of(
                new NeighbourOutcome(NeighbourKind.HOT_KEY, 1, Set.of(), true),
                new NeighbourOutcome(
                        NeighbourKind.LEAKED_WATCHES,
                        connectionCount,
                        fate.equals("refused") ? Set.of("too many watches") : Set.of(),
                        !fate.equals("late")));
    }

    @ParameterizedTest
    @CsvSource({
        "served, served, 1, VALID",
        "served, refused, 1, INVALID",
        "served, late, 1, UNKNOWN",
        "refused, refused, 1, VALID",
        "late, refused, 1, VALID",
        "served, refused, 3000, VALID"
    })
    void this_build_owes_what_the_previous_release_has_served(
            String before, String now, int connectionCount, RunVerdict verdict) {
        assertThat(NeighbourOutcome.compare(outcomes(before, connectionCount), outcomes(now, connectionCount), 256)
                        .verdict())
                .isEqualTo(verdict);
    }
}
