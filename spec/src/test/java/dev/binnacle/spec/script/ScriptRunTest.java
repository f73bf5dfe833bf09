package dev.binnacle.spec.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptRunTest {
    /** The steps are separated by semicolons. */
    private static ScriptRun play(String steps) {
        return ScriptRun.of(Script.parse(steps.replace(';', '\n')));
    }

    private static void assertHolds(ScriptRun run) {
        assertThat(run.hasFailed()).as(String.join(" ", run.sentences())).isFalse();
        assertThat(run.impossibleStep()).isEmpty();
    }

    @Test
    void the_core_meets_the_expectations_of_every_shipped_script() {
        Script.SHIPPED.forEach(name -> assertHolds(ScriptRun.of(Script.shipped(name))));
    }

    @Test
    void without_pre_votes_the_returning_member_deposes_the_leader() {
        String text = Script.shipped("pre-vote").text().replace("pre-vote=yes", "pre-vote=no");

        assertThat(ScriptRun.of(Script.parse(text)).sentences())
                .anyMatch(line -> line.endsWith("expects 'role leader' of m1, but it has 'role follower'"));
    }

    @Test
    void an_unmet_expectation_fails_the_run_and_the_page_opens_there() {
        ScriptRun run = play("timeout m1; expect m1 term 2; settle");

        assertThat(run.hasFailed()).isTrue();
        assertThat(run.page().html())
                .contains("line 2 expects 'term 2' of m1, but it has 'term 1'", "\"violationStep\":1}");
    }

    @Test
    void an_impossible_step_lists_the_possible_ones() {
        assertThat(play("timeout m1; drop m1 m3; deliver m2 m1").impossibleStep())
                .startsWith("line 3: 'deliver m2 m1' is impossible, because no such message is under way.")
                .contains("deliver m1 m2 vote-request", "timeout m3")
                .doesNotContain("deliver m1 m3", "sync");
    }

    @ParameterizedTest
    @CsvSource({
        "'', has no step",
        "elect m1, line 1: there is no step",
        "timeout m1; deliver m1, deliver FROM TO",
        "timeout 1, m1 to m9",
        "cluster voters=0, no setting",
        "read m1; cluster, before the first step",
        "expect m1 colour red, role|term"
    })
    void an_invalid_script_is_refused_with_the_reason(String steps, String reason) {
        assertThatThrownBy(() -> play(steps))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void a_crash_loses_what_a_held_disk_has_not_written() {
        assertHolds(
                play("timeout m1; settle; hold m1; propose m1; propose m1; sync m1 1; crash m1; expect m1 log 1 1"));
    }

    @Test
    void a_new_member_gets_a_snapshot() {
        assertHolds(
                play(
                        "timeout m1; settle; compact m1; add-learner m1 m4; settle; promote m1 m4; settle; transfer m1 m4; settle; expect m4 role leader; expect m4 log 1 2"));
    }

    @Test
    void the_model_accepts_a_write_that_completes_after_its_term_has_ended() {
        assertHolds(play("""
                timeout m1; settle; hold m3; timeout m2; settle; clear
                timeout m1; deliver m1 m3; expect m3 term 3; sync m3 2; release m3; settle; expect m3 commit 3"""));
    }

    @Test
    void shrinking_leaves_only_the_steps_that_the_outcome_needs() {
        Trial whole = play("cluster pre-vote=yes; read m2; timeout m1; settle; propose m1; settle; crash m3")
                .trial();

        Trial small = ScriptShrinker.shrink(
                whole, false, trial -> trial.cluster().member(1).isLeader());

        assertThat(small.script().text()).isEqualTo("""
                cluster voters=3
                timeout m1
                deliver m1 m3 vote-request
                deliver m3 m1 vote-reply
                """);
    }

    @Test
    void the_manual_has_every_step_and_every_shipped_script() throws IOException {
        String manual = Files.readString(Path.of("../docs/internals/scripts.md"));

        assertThat(Step.Verb.values()).allSatisfy(verb -> assertThat(manual).contains("`" + verb.word() + " m"));
        assertThat(manual).contains(Script.SHIPPED);
        assertHolds(ScriptRun.of(Script.parse(manual.split("```text", -1)[1].split("```", -1)[0])));
    }
}
