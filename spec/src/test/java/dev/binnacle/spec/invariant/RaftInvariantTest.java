package dev.binnacle.spec.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.logic.ProofModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The monitor leaves out the formulas about facts that the simulation lacks. No formula may drop out unnoticed. */
class RaftInvariantTest {
    @Test
    void the_checked_formulas_are_the_listed_ones() throws IOException {
        assertThat(RaftInvariant.names())
                .containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources/checked-formulas.txt")));
    }

    @Test
    void the_manual_states_how_many_are_checked() throws IOException {
        int total = ProofModel.load("raft").invariant().size();

        assertThat(Files.readString(Path.of("../docs/internals/simulation.md")))
                .contains(RaftInvariant.names().size() + " of the " + total + " formulas");
    }
}
