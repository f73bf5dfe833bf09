package dev.binnacle.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.ci.Checkout.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs of small tables. */
@EnabledOnOs(OS.LINUX)
class RunTest {
    private static final String TABLE = """
            [build]
            claim    it builds
            prepare  echo build >>ran

            [fragile]
            claim    it passes once it is mended
            part     suites
            needs    build
            alone    clock
            gate     echo "fragile $BINNACLE_SEED" >>ran
                     echo 'what a reader must see' >&2
                     [ -f mended ]

            [sound]
            claim    it passes
            part     suites
            alone    clock
            gate     echo sound >>ran
            night    echo "night $(size large small)" >>ran

            [long]
            claim    it has no short form
            alone    build
            night    echo long >>ran
            short    none
            """;

    @TempDir
    Path root = Path.of("set by JUnit");

    private Run runOne(String command) throws Exception {
        return Checkout.create(root, "[one]\nclaim it passes\ngate " + command).run("gate");
    }

    private List<String> takeRan() throws Exception {
        List<String> ran = Files.readAllLines(root.resolve("ran"));
        Files.delete(root.resolve("ran"));
        return ran;
    }

    @Test
    void a_run_goes_on_after_a_failure_prints_its_output_and_ends_with_all_verdicts() throws Exception {
        Run run = Checkout.create(root, TABLE).run("gate");

        assertThat(takeRan()).containsExactly("build", "fragile 1", "sound");
        assertThat(run.output())
                .contains("what a reader must see", "failed: [ -f mended ]", "bash .ci/run --failed")
                .containsPattern("(?m)^fragile +FAILED +\\d+:\\d\\d +\\d+:\\d\\d +exit code 1$")
                .containsPattern("(?m)^sound +passed +\\d+:\\d\\d");
        assertThat(run.lastLine()).isEqualTo("2 passed, 1 failed");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void a_check_whose_need_has_failed_counts_as_failed() throws Exception {
        Run run = Checkout.create(root, TABLE.replace("echo build >>ran", "false"))
                .run("gate");

        assertThat(run.output()).containsPattern("fragile +NOT RUN .* it needs build");
        assertThat(run.lastLine()).isEqualTo("1 passed, 2 failed");
    }

    @Test
    void what_has_failed_is_repeated_with_its_needs_and_its_seed_until_it_passes() throws Exception {
        Checkout checkout = Checkout.create(root, TABLE);
        checkout.runWithSeed("7", "gate");
        checkout.runWithSeed("8", "gate", "sound");
        checkout.write("mended", "");
        takeRan();

        assertThat(checkout.runWithSeed("9", "gate", "--failed").exitCode()).isZero();
        assertThat(takeRan()).containsExactly("build", "fragile 7");
        assertThat(checkout.run("gate", "--failed").lastLine()).isEqualTo("0 passed, 0 failed");
    }

    @Test
    void a_run_without_arguments_keeps_no_pass() throws Exception {
        Checkout checkout = Checkout.create(root, TABLE);
        checkout.write("mended", "");
        checkout.run("gate");
        takeRan();

        assertThat(checkout.run("gate").lastLine()).isEqualTo("3 passed, 0 failed");
        assertThat(takeRan()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    gate sound    | sound
                    gate build    | build
                    gate suites   | build, fragile 1, sound
                    night         | night large, long
                    night --short | night small
                    """)
    void the_arguments_choose_the_checks_and_their_commands(String arguments, String ran) throws Exception {
        Checkout.create(root, TABLE).run(arguments.split(" ", -1));

        assertThat(String.join(", ", takeRan())).isEqualTo(ran);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    gate long            | there is no check or part 'long'
                    gate --fialed        | there is no check or part '--fialed'
                    gate --failed        | no check has run in this checkout yet
                    gate --short         | the gate has one size
                    gate --since         | --since needs a commit
                    gate --since nowhere | git diff has failed
                    """)
    void a_wrong_command_line_runs_nothing(String arguments, String message) throws Exception {
        Run run = Checkout.create(root, TABLE).run(arguments.split(" ", -1));

        assertThat(run.output()).contains(message);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(root.resolve("ran")).doesNotExist();
    }

    @Test
    void a_workflow_gets_the_parts_in_json() throws Exception {
        assertThat(Checkout.create(root, TABLE).run("night", "--parts").output())
                .isEqualTo("[\"suites\", \"long\"]\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"false\n  true", "false | cat", "echo $unset", "x=$(false)", "read -r line", "kill -9 $$"})
    void no_failure_within_a_command_is_lost(String command) throws Exception {
        assertThat(runOne(command).lastLine()).isEqualTo("0 passed, 1 failed");
    }

    @Test
    void output_that_is_no_text_does_not_end_the_run() throws Exception {
        assertThat(runOne("printf '\\377\\0'; false").lastLine()).isEqualTo("0 passed, 1 failed");
    }

    @Test
    void a_process_that_a_check_leaves_behind_is_ended() throws Exception {
        assertThat(runOne("exec 9>lock; flock 9; sleep 600 &").exitCode()).isZero();

        new Checkout(root).bash("flock --timeout 60 lock true");
    }

    @Test
    void a_check_that_hangs_fails_at_the_time_limit() throws Exception {
        Checkout.create(root, "[one]\nclaim it ends\ngate while true; do sleep 0.1; done");
        Shell shell = new Shell(root, Form.GATE, root, List.of(), Duration.ofMillis(200));

        Result result = shell.run(CheckTable.read(root).rows().getFirst(), "1");

        assertThat(result.hasPassed()).isFalse();
        assertThat(result.note()).isEqualTo("it has reached the time limit");
    }

    /** With {@code --fail-never}, Maven exits with 0 after a failure. */
    @ParameterizedTest
    @CsvSource({"SUCCESS, 3, 0", "FAILURE, 3, 1", "SUCCESS, 0, 1"})
    void tests_pass_only_if_maven_says_so_and_some_have_run(String result, int testCount, int exitCode)
            throws Exception {
        Checkout checkout = new Checkout(root);
        checkout.write("tool/target/surefire-reports/TEST-Earlier.xml", "<testsuite name=\"a\" tests=\"5\">");
        checkout.write("maven", """
                mkdir -p raft/target/surefire-reports
                echo '<testsuite name="a" tests="%s">' >raft/target/surefire-reports/TEST-A.xml
                echo '[INFO] BUILD %s'
                """.formatted(testCount, result));

        assertThat(runOne("run_tests bash maven").exitCode()).isEqualTo(exitCode);
        assertThat(root.resolve("target/ci/gate/one/raft/target/surefire-reports/TEST-A.xml"))
                .exists();
    }
}
