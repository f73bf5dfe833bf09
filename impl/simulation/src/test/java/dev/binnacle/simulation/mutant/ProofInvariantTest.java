package dev.binnacle.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.Simulation;
import dev.binnacle.simulation.SimulationResult;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The invariant of Raft's proof holds for the core in simulated clusters, and alone detects mutants of it. */
class ProofInvariantTest {
    /** Used if the known seed no longer triggers the mutant after a change of the code. */
    private static final int SEED_COUNT_MAX = 200;

    @Test
    void the_core_keeps_the_invariant() {
        assertInvariantHolds(LongStream.of(1));
    }

    @Tag("slow")
    @Test
    void the_core_keeps_the_invariant_in_more_clusters() {
        assertInvariantHolds(LongStream.rangeClosed(2, 20));
    }

    private static void assertInvariantHolds(LongStream seeds) {
        assertThat(seeds.mapToObj(Simulation::runWithProofOnly))
                .allSatisfy(
                        result -> assertThat(result.isOk()).as(result::summary).isTrue())
                .extracting(SimulationResult::violatedProperty)
                .containsOnly("");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "VOTE_NOT_PERSISTED, vote-durable, 20261225",
        "VOTES_REQUESTED_BEFORE_PERSISTED, elected-durable, 20261245",
        "FOLLOWER_ACKNOWLEDGES_BEFORE_PERSISTED, acknowledged-stays, 20261225",
        "MAJORITY_TOO_SMALL, one-leader, 20261228",
        "MATCHING_ENTRIES_TRUNCATED, acknowledged-stays, 20261232",
        "VOTE_FOR_SHORTER_LOG, vote-only-for-holder, 20261232",
        "PREVIOUS_TERM_NOT_CHECKED, log-of-leader, 20261242",
        "COMMIT_BEYOND_MATCHING_ENTRIES, commit-is-chosen, 20261232",
        "PRE_VOTE_COUNTED_AS_VOTE, one-leader, 20261306",
        "TWO_CHANGES_AT_ONCE, commit-near-log, 20261243"
    })
    void it_detects(CodeMutant mutant, String formula, long knownSeed) throws ClassNotFoundException {
        MutantSearch search = new MutantSearch(mutant);

        assertThat(LongStream.concat(LongStream.of(knownSeed), LongStream.rangeClosed(1, SEED_COUNT_MAX))
                        .anyMatch(seed -> search.violationOfProof(seed).isPresent()))
                .as(
                        "%s violates %s with seed %d, or a formula within %d others",
                        mutant, formula, knownSeed, SEED_COUNT_MAX)
                .isTrue();
    }
}
