package dev.binnacle.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TraceGrammarTest {
    private static String manual() throws IOException {
        return Files.readString(Path.of("../docs/internals/traces.md"));
    }

    private static String example() throws IOException {
        return manual().split("```text\n", -1)[1].split("```", -1)[0];
    }

    private static Optional<ForbiddenStep> play(String trace) {
        return ForbiddenStep.firstIn(trace.lines().toList(), id -> "m" + id);
    }

    @Test
    void the_manual_has_every_part_with_its_fields_and_a_valid_example() throws IOException {
        String manual = manual();

        for (var table : List.of(TraceGrammar.INPUTS, TraceGrammar.OUTPUTS, TraceGrammar.MESSAGES)) {
            table.forEach((name, fields) ->
                    assertThat(manual).contains("`" + (name + " " + String.join(" ", fields)).strip() + "`"));
        }
        assertThat(play(example())).isEmpty();
    }

    @Test
    void a_missing_field_is_named_with_its_line() {
        assertThatThrownBy(
                        () -> TraceLine.parse("mine:3", "1 tick ; send vote-request 1 1 2 0 0 = CANDIDATE 1 1 0 0 0"))
                .hasMessageStartingWith("mine:3: vote-request lacks is-pre-vote and is-transfer;");
    }

    @Test
    void a_trace_with_any_changed_word_is_judged_or_refused_with_its_line() throws IOException {
        String trace = example();
        for (Matcher word = Pattern.compile("\\S+").matcher(trace); word.find(); ) {
            for (String other : List.of("", "x", "-", "0", "7", "-1", "true", "4294967296")) {
                String changed = trace.substring(0, word.start()) + other + trace.substring(word.end());
                try {
                    play(changed);
                } catch (RuntimeException e) {
                    assertThat(e)
                            .as(changed)
                            .isInstanceOf(IllegalArgumentException.class)
                            .hasMessageStartingWith("trace:");
                }
            }
        }
    }

    @Test
    void a_forbidden_step_has_the_sentence_of_its_action_and_of_the_false_guard() throws IOException {
        String withoutVote = example().replaceAll("(?m)^2 persisted.*\n", "");

        assertThat(play(withoutVote).orElseThrow().reason())
                .startsWith("m1 becomes leader of term 1. A majority of the voters must have voted");
    }

    @Test
    void a_state_that_differs_from_the_model_is_reported_by_its_field() throws IOException {
        String withEntry = example().replace("= CANDIDATE 1 1 0 0 0", "= CANDIDATE 1 1 0 1 0");

        assertThat(play(withEntry).orElseThrow().reason()).contains("the last index '1', where the model has '0'");
    }

    @Test
    void a_new_leader_need_not_append_an_entry_because_the_model_does_not_demand_one() throws IOException {
        assertThat(play(example().replaceFirst("(role LEADER 1 1).*", "$1 = LEADER 1 1 0 0 1")))
                .isEmpty();
    }

    @Test
    void a_read_below_the_commit_index_is_refused_with_the_guard_of_the_model() {
        String trace = String.join(
                "\n",
                ScriptRun.of(Script.parse("timeout m1\nsettle\npropose m1\nsettle\nread m1\nsettle"))
                        .trace());

        assertThat(play(trace.replace("serve-read 1 2", "serve-read 1 1"))
                        .orElseThrow()
                        .reason())
                .endsWith("[StartRead requires (commit s n j f)]");
    }

    private static String committingRun() {
        return String.join(
                "\n", ScriptRun.of(Script.parse("timeout m1\nsettle m1 m2")).trace());
    }

    @Test
    void an_entry_that_is_applied_twice_is_refused() {
        assertThat(play(committingRun().replaceFirst(" ; apply 1 1x1", "$0$0")))
                .get()
                .asString()
                .contains("m1 applies entry 1 after entry 1");
    }

    @Test
    void a_commit_that_is_learned_in_a_new_way_is_not_blamed_on_the_rule_for_applying() {
        String trace = committingRun().replaceFirst("(?s)(; apply [^\n]*\n).*", "$1")
                + "2 tick ; apply 1 1x1 = FOLLOWER 1 1 1 1 1";

        assertThat(play(trace).orElseThrow().reason()).startsWith("m2 raises its commit index to 1.");
        assertThat(new ObservedTrace(TraceMerger.parse("trace", trace.lines().toList()), id -> "m" + id)
                        .forbiddenStep())
                .isEmpty();
    }

    @Test
    void neighbours_of_one_term_are_one_range() {
        assertThat(TermRuns.split("1x1,1x1,4x1,1x2")).containsExactly(new TermRuns(6, 1), new TermRuns(1, 2));
    }
}
