package dev.binnacle.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.Main;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class SimulateCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void a_single_seed_is_replayed_with_its_settings() {
        assertThat(run("--seed", "4")).isZero();

        assertThat(out.toString(UTF_8)).startsWith("seed 4: holds (").contains(", hash ");
    }

    @Test
    void several_runs_end_with_a_summary() {
        assertThat(run("--seed", "4", "--runs", "2")).isZero();

        assertThat(out.toString(UTF_8)).contains("2 clusters,").endsWith("no violation" + System.lineSeparator());
    }

    @Test
    void help_shows_examples() {
        assertThat(run("--help")).isZero();

        assertThat(out.toString(UTF_8)).contains("Usage: binnacle simulate", "binnacle simulate --minutes 10");
    }

    @Test
    void an_invalid_value_is_reported() {
        assertThat(run("--seed", "four")).isEqualTo(2);
        assertThat(err.toString(UTF_8)).startsWith("binnacle simulate: Invalid value for option '--seed'");
    }

    @Test
    void an_unknown_option_is_reported() {
        assertThat(run("--speed", "4")).isEqualTo(2);
        assertThat(err.toString(UTF_8)).startsWith("binnacle simulate: Unknown option");
    }

    @Test
    void a_scenario_file_replays_its_run(@TempDir Path directory) throws IOException {
        Path file =
                Files.writeString(directory.resolve("4.scenario"), ScenarioFile.textOf(SimulationScenario.generate(4)));

        assertThat(run("--scenario", file.toString())).isZero();

        assertThat(out.toString(UTF_8)).startsWith(Simulation.run(4).summary());
    }

    @Test
    void an_invalid_scenario_file_is_reported(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("notes.txt"), "see you at 4\n");

        assertThat(run("--scenario", file.toString())).isEqualTo(2);

        assertThat(err.toString(UTF_8))
                .startsWith(
                        "binnacle simulate: " + file + ": a scenario must start with the line: binnacle-scenario 1");
    }

    @Test
    void an_unreadable_scenario_file_is_reported() {
        assertThat(run("--scenario", "nowhere")).isEqualTo(2);
        assertThat(err.toString(UTF_8)).startsWith("binnacle simulate: cannot read nowhere");
    }

    @Test
    void an_exploration_reports_its_extent() {
        String bounds = "members=2,terms=1,proposals=0,reads=0,crashes=0,messages=2,pre-vote=no";

        assertThat(run("--explore", bounds)).isZero();

        assertThat(out.toString(UTF_8)).contains(", no violation, every schedule within the bounds");
    }

    @Test
    void a_scenario_names_each_action_that_it_skips(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("mine.scenario"), """
                binnacle-scenario 1
                run seed=2 faults-ms=5000
                physical voters=3
                at 0 crash member=leader down-ms=100
                at 4000 wipe member=all what=data-dir down-ms=100
                at 4001 crash member=m1 down-ms=100
                at 4002 cut from=2 to=7
                at 15000 mend
                """);

        assertThat(run("--scenario", file.toString())).isEqualTo(2);

        assertThat(out.toString(UTF_8))
                .contains(
                        "but skipped 6 of its actions",
                        "there is no leader",
                        "'at 4000 wipe member=3 what=data-dir down-ms=100', because the simulation destroys data only on a minority",
                        "the member is down",
                        "there is no member m7",
                        "it comes after faults-ms=5000",
                        "UNDECIDED: the run has left out a part of the scenario");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''              | at 4000 put member=1 key=0 lease=0                  | 0",
                "''              | at 4000 crash member=9 down-ms=100                  | 2",
                "''              | at 4000 crash member=9 down-ms=100;may-skip         | 0",
                "ending=founding | ''                                                  | 2",
                "''              | physical voters=5                                   | 2"
            })
    void a_scenario_passes_only_if_the_run_has_left_out_nothing_that_it_asks_for(
            String ending, String lines, int code, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("mine.scenario"),
                "binnacle-scenario 1\nrun seed=4 faults-ms=5000 " + ending + "\nphysical voters=3\n"
                        + "at 3900 crash member=1 down-ms=500\n" + lines.replace(';', '\n'));

        assertThat(run("--scenario", file.toString())).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--runs 0 | must be at least 1",
                "--minutes 0 | must be at least 1",
                "--script figure-8 --scenario mine | give only one of",
                "--script figure-8 --runs 5 | give only one of",
                "--states 3 --explore members=2,terms=1,proposals=0,reads=0,crashes=0,messages=2,pre-vote=no | Raise --states"
            })
    void a_check_that_is_left_out_does_not_pass(String arguments, String remedy) {
        assertThat(run(arguments.split(" ", -1))).isEqualTo(2);

        assertThat(out.toString(UTF_8) + err.toString(UTF_8)).contains(remedy);
    }

    @Test
    void a_script_does_not_pass_without_the_recovery_of_the_majority_that_it_names(@TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(
                directory.resolve("mine.script"), "timeout m1\nsettle\nadd-learner m1 m4\nsettle\nrecover m1 m2");

        assertThat(run("--script", file.toString())).isEqualTo(2);

        assertThat(out.toString(UTF_8)).contains("Not judged: line 5", "Write 'recover' without names");
    }

    @ParameterizedTest
    @CsvSource({"expect m1 term 1, 0", "expect m1 term 2, 1", "deliver m2 m1, 2"})
    void a_script_ends_with_its_page_and_the_code_of_its_result(String step, int code, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("mine.script"), "timeout m1\n" + step);
        Path page = directory.resolve("run.html");

        assertThat(run("--script", file.toString(), "--page", page.toString())).isEqualTo(code);

        assertThat(page).content().contains("becomes candidate in term 1");
    }

    @Test
    void recording_a_run_does_not_change_it() {
        assertThat(RecordedRun.of(SimulationScenario.generate(4)).result()).isEqualTo(Simulation.run(4));
    }

    private int run(String... arguments) {
        String[] words =
                Stream.concat(Stream.of("simulate"), Stream.of(arguments)).toArray(String[]::new);
        return Main.run(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }

    @Test
    void the_page_shows_members_messages_faults_and_log_lines(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("run.html");
        Path scenario = Path.of("src/test/resources/regressions/emptied-member.scenario");

        assertThat(run("--scenario", scenario.toString(), "--page", page.toString()))
                .isZero();

        assertThat(page)
                .content()
                .contains("gets 'wipe member=2", "from m2 (term ", "\"response\"", "this member has lost data");
    }
}
