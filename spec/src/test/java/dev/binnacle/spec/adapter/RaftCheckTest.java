package dev.binnacle.spec.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.ScriptRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftCheckTest {
    private final List<String> console = new ArrayList<>();
    private final Path folder;

    RaftCheckTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private RaftCheck checkOf(String command) {
        return new RaftCheck(command, folder.resolve("raft.html"), false, console::add);
    }

    private CheckReport check(PaperRaft.Bug bug, int runCount, String... acceptedRules) throws IOException {
        RaftCheck check = checkOf("paper");
        check.accept(AcceptedRules.of(List.of(acceptedRules)));
        return check.search(
                PaperRaft.with(bug, acceptedRules),
                LongStream.rangeClosed(1, runCount).iterator());
    }

    /** The shell commands answer each request for a member; {@code $n} counts the clusters. */
    private CheckReport checkShell(String answer) throws IOException {
        return checkOf("n=0; while read -r verb _; do if [ $verb = cluster ]; then n=$((n + 1)); echo ready; else "
                        + answer + "; fi; done")
                .ofSeeds(LongStream.of(1));
    }

    @Test
    void a_script_whose_interruption_crashes_nobody_has_not_judged_it() {
        assertThat(Stream.of(1, 3)
                        .map(member -> Script.parse("interrupt m" + member + "\ntimeout m1"))
                        .map(script -> ScriptRun.of(PaperRaft.with(PaperRaft.Bug.NONE), script)
                                .isIncomplete()))
                .containsExactly(false, true);
    }

    @Tag("full")
    @Test
    void the_raft_of_the_paper_passes_with_its_counts() throws IOException {
        CheckReport report = check(PaperRaft.Bug.NONE, 100);

        assertThat(report.exitCode()).as("%s", console).isZero();
        assertThat(report.junitXml()).containsPattern("PASSED: 100 runs.* elections, [1-9]\\d* truncations");
        assertThat(console)
                .last()
                .asString()
                .contains("Not judged", "no line 'machine'")
                .doesNotContain("'crash'");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "VOTE_NOT_STORED, The term and the vote must be on disk",
        "LAST_ENTRY_NOT_STORED, Entries must be on disk",
        "ALWAYS_TRUNCATES, deletes entries only from one on that conflicts",
        "COUNTS_OLD_REPLIES, must have voted for the candidate in this term",
        "ACKNOWLEDGES_BEFORE_SYNC, Entries must be on disk"
    })
    void a_bug_ends_as_a_page_with_its_rule_and_a_script_that_repeats_it(PaperRaft.Bug bug, String rule)
            throws IOException {
        CheckReport report = check(bug, 40);

        assertThat(report.exitCode()).as("%s", console).isEqualTo(ExitCodes.FAILURE);
        assertThat(report.junitXml()).contains("failures=\"1\"", rule);
        assertThat(folder.resolve("raft.html")).content().contains(rule);
        Script script = Script.parse(Files.readString(folder.resolve("raft.script")));
        assertThat(script.steps()).hasSizeLessThanOrEqualTo(40);
        assertThat(ScriptRun.of(PaperRaft.with(bug), script).hasFailed()).isTrue();
        assertThat(ScriptRun.of(PaperRaft.with(PaperRaft.Bug.NONE), script).hasFailed())
                .isFalse();
    }

    @Tag("full")
    @Test
    void a_stall_ends_as_a_short_script_and_a_page_with_the_steps_that_repeat() throws IOException {
        CheckReport report = check(PaperRaft.Bug.NEVER_BACKS_UP, 5);

        assertThat(report.exitCode()).as("%s", console).isEqualTo(ExitCodes.FAILURE);
        assertThat(console).anyMatch(line -> line.startsWith("STUCK: A"));
        assertThat(folder.resolve("raft.html")).content().contains("The marked steps repeat");
        Script script = Script.parse(Files.readString(folder.resolve("raft.script")));
        assertThat(script.steps()).hasSizeLessThan(20);
        assertThat(ScriptRun.of(PaperRaft.with(PaperRaft.Bug.NEVER_BACKS_UP), script)
                        .page()
                        .stepCount())
                .isLessThan(80);
        assertThat(ScriptRun.of(PaperRaft.with(PaperRaft.Bug.NONE), script).hasFailed())
                .isFalse();
    }

    @Tag("full")
    @Test
    void a_skipped_write_is_harm() throws IOException {
        assertThat(check(PaperRaft.Bug.APPLIES_ONLY_NEWEST, 10).junitXml())
                .contains("HARM: StateMachineSafety", "has skipped entry");
    }

    @Tag("full")
    @Test
    void each_exception_is_one_finding_whatever_its_numbers() throws IOException {
        assertThat(check(PaperRaft.Bug.TWO_ASSERTIONS, 20).junitXml())
                .contains("failures=\"2\"", "term N at a leader", "term N is old");
    }

    @Tag("full")
    @Test
    void an_accepted_rule_is_listed_and_fails_no_check() throws IOException {
        assertThat(check(PaperRaft.Bug.LOWERS_COMMIT, 10).junitXml())
                .contains("failures=\"1\"", "--accept commit-index-grows");

        CheckReport report = check(PaperRaft.Bug.LOWERS_COMMIT, 10, "commit-index-grows");

        assertThat(report.exitCode()).as("%s", console).isZero();
        assertThat(console).last().asString().contains("PASSED", "Accepted: commit-index-grows");
    }

    @Tag("full")
    @Test
    void the_harm_of_an_accepted_rule_fails_the_check() throws IOException {
        CheckReport report = check(PaperRaft.Bug.LAST_ENTRY_NOT_STORED, 20, "durable-entries");

        assertThat(report.exitCode()).as("%s", console).isEqualTo(ExitCodes.FAILURE);
        assertThat(report.junitXml()).contains("HARM: Entries must be on disk", "its harm cannot be");
    }

    @Tag("full")
    @Test
    void a_process_that_dies_at_an_assertion_is_harm_with_a_shrunk_run() throws IOException {
        CheckReport report = checkShell("[ $verb != timeout ] || { echo 'raft.c:7: Assertion failed.' >&2; exit 134; };"
                + " echo state follower 0 0 0 0 0");

        assertThat(report.exitCode()).as("%s", console).isEqualTo(ExitCodes.FAILURE);
        assertThat(report.junitXml()).contains("HARM", "raft.c:7: Assertion failed.", "This run of 1 step");
    }

    @Test
    void a_raft_that_commits_nothing_does_not_pass() throws IOException {
        assertThat(check(PaperRaft.Bug.IGNORES_WRITES, 2).exitCode()).isEqualTo(ExitCodes.UNDECIDED);
        assertThat(console).last().asString().contains("UNDECIDED", "no commits");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "echo state follower 0 0 0 0 0 | 2 | there were no elections",
                "echo unsupported joint consensus | 2 | NOT MODELLED: This check lacks joint consensus",
                "echo no disk >&2; exit 7 | 3 | after 'start 1', the adapter ends with exit code 7",
                "echo starting | 3 | prints 'starting'. A line begins with one of",
                "echo state follower 0 0 0 | 3 | The field BASE-INDEX is missing",
                "echo send a 8 1 other x | 3 | The field TO must be a number from 1 to 3",
                "echo state follower $n 0 0 0 0 | 3 | not deterministic",
                "case $verb in propose) echo failed full;; *) echo state follower 0 0 0 0 0;; esac | 1 | stops with 'full'"
            })
    void an_adapter_that_does_not_work_gets_one_message(String answer, int exitCode, String message)
            throws IOException {
        CheckReport report = checkShell(answer);

        assertThat(report.junitXml()).contains("tests=\"1\"", message);
        assertThat(report.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void the_wait_for_a_silent_adapter_ends() {
        try (var process = new AdapterProcess("read -r line")) {
            assertThatThrownBy(() -> process.read(Duration.ZERO)).hasMessageContainingAll("is silent", "flush");
        }
    }

    @Test
    void the_manual_has_every_word_and_a_valid_example() throws IOException {
        String manual = Files.readString(Path.of("../docs/checking/other-rafts.md"));
        Stream.of(AdaptedRaft.DECLARATIONS, Answer.LINES, SentMessage.KINDS)
                .flatMap(List::stream)
                .forEach(word -> assertThat(manual).contains("`" + word));
        String example = manual.split("```text\n", -1)[1].split("```", -1)[0];

        try (var raft =
                new AdaptedRaft(example.replaceAll("(?m)^(?=\\w)", "echo ").replaceAll(">.*", "read -r line"))) {
            ScriptRun run = ScriptRun.of(
                    raft, Script.parse("cluster voters=2\ntimeout m1\ndeliver m1 m2\ndeliver m2 m1\nexpect m1 log 1"));

            assertThat(run.hasFailed()).as("%s", run.sentences()).isFalse();
            assertThat(raft.requests())
                    .isEqualTo(example.lines()
                            .filter(line -> line.startsWith(">"))
                            .map(line -> line.substring(2))
                            .toList());
        }
    }
}
