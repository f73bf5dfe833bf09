package dev.binnacle.spec.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.logic.ProofModel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuardSentencesTest {
    @Test
    void every_sentence_belongs_to_a_guard_of_the_model() {
        List<String> guards = new ArrayList<>();
        ProofModel.load("raft").actions().forEach((name, action) -> {
            guards.add(name + " _");
            action.guards().forEach(guard -> guards.add(name + " " + guard));
        });

        assertThat(GuardSentences.ALL.keySet()).isNotEmpty().isSubsetOf(guards);
    }
}
