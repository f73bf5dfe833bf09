package dev.binnacle.spec.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.spec.replay.GuardSentences;
import dev.binnacle.spec.script.Stall;
import dev.binnacle.spec.trace.StateMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class AcceptedRulesTest {
    /** An adapter has no changes of the membership, and all its reads are judged by one rule. */
    private static final Pattern OTHER_GUARDS = Pattern.compile("Read|Round|membership");

    private static String source(String file) throws IOException {
        return Files.readString(Path.of("src/main", file));
    }

    private static List<String> guards() throws IOException {
        return Pattern.compile("(?m)^\\(\\w+\\s+\"(.*)\"")
                .matcher(source("resources/dev/binnacle/spec/proof/raft-guards.proof"))
                .results()
                .filter(guard -> !OTHER_GUARDS.matcher(guard.group()).find())
                .map(guard -> guard.group(1))
                .toList();
    }

    @Test
    void each_guard_of_the_model_has_a_name() throws IOException {
        assertThat(guards())
                .isNotEmpty()
                .allSatisfy(guard ->
                        assertThat(AcceptedRules.nameOf(guard)).as(guard).isPresent());
    }

    @Test
    void each_name_has_a_rule() throws IOException {
        var sentences = new StringBuilder(guards()
                + GuardSentences.of("RequestRead", "_").orElseThrow()
                + StateMachines.REPLAY_RULE
                + Stall.Symptom.STORM.words()
                + Stall.Symptom.NO_REPETITION.words());
        for (String name : List.of("ObservedPlayer", "ObservedMember")) {
            sentences.append(source("java/dev/binnacle/spec/replay/" + name + ".java"));
        }

        assertThat(AcceptedRules.ALL.values())
                .allSatisfy(start -> assertThat(sentences).contains(start.replace("This check lacks ", "")));
    }

    @Test
    void a_property_cannot_be_accepted() {
        assertThatThrownBy(() -> AcceptedRules.of(List.of("LeaderCompleteness")))
                .hasMessageContainingAll("there is no rule 'LeaderCompleteness'", "commit-index-grows");
    }
}
