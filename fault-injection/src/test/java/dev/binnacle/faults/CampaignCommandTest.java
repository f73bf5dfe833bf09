package dev.binnacle.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cli.Main;
import dev.binnacle.faults.CampaignOptions.Task;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CampaignCommandTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private static CampaignOptions parse(String... arguments) {
        CampaignCommand command = new CampaignCommand();
        new CommandLine(command).parseArgs(arguments);
        return command.options();
    }

    private int run(String commandLine) {
        PrintStream stream = new PrintStream(output, true, UTF_8);
        return Main.run(commandLine.split(" ", -1), stream, stream);
    }

    @Test
    void without_options_the_smoke_campaign_runs() {
        assertThat(parse().task()).isEqualTo(Task.SMOKE);
    }

    @Test
    void the_smoke_campaign_runs_against_any_system() {
        CampaignOptions options = parse("--etcd", "/opt/etcd");

        assertThat(options.task()).isEqualTo(Task.SMOKE);
        assertThat(options.system()).isEqualTo("etcd");
        assertThat(options.etcd()).isEqualTo(Path.of("/opt/etcd"));
    }

    @Test
    void a_seed_selects_one_generated_scenario() {
        CampaignOptions options = parse("--seed", "7");

        assertThat(options.task()).isEqualTo(Task.SCENARIOS);
        assertThat(options.seedOrElse(99)).isEqualTo(7);
        assertThat(options.runs()).isEqualTo(1);
    }

    @Test
    void a_flag_for_members_may_look_like_an_option() {
        assertThat(parse("--member-flag", "--unsafe-no-fsync", "--member-flag=--name=x")
                        .memberFlags())
                .containsExactly("--unsafe-no-fsync", "--name=x");
    }

    @Test
    void a_task_may_follow_the_options() {
        assertThat(parse("--seed", "1", "known-issues").task()).isEqualTo(Task.KNOWN_ISSUES);
    }

    @Test
    void a_duration_is_written_as_in_go_and_is_not_negative() {
        assertThat(parse("--duration", "1m30s").durationNs()).isEqualTo(90_000_000_000L);
        assertThat(parse("--duration", "1.5s").durationNs()).isEqualTo(1_500_000_000L);
        assertThatThrownBy(() -> parse("--duration=-5s")).hasMessageContaining("'-5s' is not a duration");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --sed              | Unknown option: '--sed'
            --seed             | Missing required parameter for option '--seed'
            --seed seven       | 'seven' is not a long
            --system zookeeper | 'zookeeper' is not one of binnacle, etcd
            --workloads queue  | unknown workload 'queue'
            --duration 30      | '30' is not a duration
            --runs 0           | --runs must be at least 1
            doktor             | unknown task 'doktor'
            """)
    void an_invalid_argument_is_reported_with_exit_code_3(String arguments, String message) {
        assertThat(run("campaign " + arguments)).isEqualTo(3);
        assertThat(output.toString(UTF_8)).contains(message);
    }

    @Test
    void the_help_contains_workloads_faults_and_examples() {
        assertThat(run("campaign --help")).isZero();
        assertThat(output.toString(UTF_8)).contains("--seed", "register cas", "loss 30% TARGET", "Examples:");
    }
}
