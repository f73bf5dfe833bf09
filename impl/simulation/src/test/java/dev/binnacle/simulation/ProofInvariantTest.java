package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The invariant of Raft's proof holds for the core in simulated clusters. */
@Tag("full")
class ProofInvariantTest {
    @Test
    void the_core_keeps_the_invariant() {
        assertInvariantHolds(Seeds.stream(1, 1));
    }

    @Test
    void the_core_keeps_the_invariant_in_more_clusters() {
        assertInvariantHolds(Seeds.stream(2, 19));
    }

    private static void assertInvariantHolds(LongStream seeds) {
        assertThat(seeds.mapToObj(Simulation::runWithProofOnly))
                .allSatisfy(
                        result -> assertThat(result.isOk()).as(result::summary).isTrue())
                .extracting(SimulationResult::violatedProperty)
                .containsOnly("");
    }
}
