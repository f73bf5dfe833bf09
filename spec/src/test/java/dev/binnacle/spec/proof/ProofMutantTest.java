package dev.binnacle.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.spec.logic.ProofModel;
import org.junit.jupiter.api.Test;

/** Planted mistakes outlast edits of the model. */
class ProofMutantTest {
    private static final String READ_GUARDS = "(commit s n j f) (log s n x) (= (termOf x) t)";

    private static ProofMutant mutant(String name, String replaced, String replacement) {
        String model = ProofModel.read("raft.proof").replace("(action StartRead (s t d", "(action StartRead (s t m d");
        assertThat(model).contains(replaced);
        return ProofMutant.parseAll(ProofModel.read("raft-mutants.proof"), model.replace(replaced, replacement))
                .stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_mistake_is_planted_in_an_action_whose_other_guards_have_changed() {
        String edited = "(log s n x) (= (termOf x) ; of this term\n t) (commit s m j f) (<= m n)";

        assertThat(mutant("read-before-own-commitment", READ_GUARDS, edited)
                        .play()
                        .problem())
                .isEqualTo("violates ReadsLinearizable");
    }

    @Test
    void a_mistake_whose_guard_is_gone_says_so_and_stops_no_other() {
        String edited = "(commit s n j f) (log s n x) (= t (termOf x))";

        assertThatThrownBy(mutant("read-before-own-commitment", READ_GUARDS, edited)::explain)
                .hasMessageContaining("does not fit the model")
                .hasMessageEndingWith("StartRead has no part (= (termOf x) t)");
        assertThat(mutant("two-votes-a-term", READ_GUARDS, edited).play().problem())
                .isEqualTo("violates ElectionSafety");
    }

    @Test
    void a_mistake_that_does_no_harm_in_the_edited_model_is_not_shown_as_one() {
        String twice = "(not (vote s r)) (not (vote s r))";

        assertThatThrownBy(mutant("two-votes-a-term", "(not (vote s r))", twice)::explain)
                .hasMessageContaining("(GrantVote s 2 c 1) is not possible");
    }
}
