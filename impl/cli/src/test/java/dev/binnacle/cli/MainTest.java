package dev.binnacle.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class MainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String... args) {
        return Main.run(args, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }

    @Test
    void a_command_gets_its_options_and_its_result_is_the_exit_code() {
        assertThat(run("count", "--to=3")).isEqualTo(ExitCodes.SUCCESS);

        assertThat(out.toString(UTF_8)).isEqualTo("3" + System.lineSeparator());
        assertThat(err.size()).isZero();
    }

    @Test
    void only_the_chosen_command_is_instantiated() {
        int before = UnusedCommand.instanceCount;

        run("count", "--to=3");

        assertThat(UnusedCommand.instanceCount).isEqualTo(before);
    }

    @Test
    void invalid_arguments_are_reported_with_a_hint_and_the_exit_code_of_the_command() {
        assertThat(run("count", "--from=3")).isEqualTo(ExitCodes.ERROR);
        assertThat(run("count", "--to=-3")).isEqualTo(ExitCodes.ERROR);

        assertThat(err.toString(UTF_8).lines())
                .containsExactly(
                        "binnacle count: Unknown option: '--from=3'",
                        "'binnacle count --help' lists the options.",
                        "binnacle count: --to must not be negative",
                        "'binnacle count --help' lists the options.");
    }

    @Test
    void an_io_error_is_reported_without_a_stack_trace() {
        assertThat(run("count", "--to=0")).isEqualTo(ExitCodes.FAILURE);

        assertThat(err.toString(UTF_8)).isEqualTo("binnacle count: no such file" + System.lineSeparator());
    }

    @Test
    void help_lists_the_commands_and_the_options_of_one() {
        assertThat(run("--help")).isEqualTo(ExitCodes.SUCCESS);
        assertThat(run("count", "--help")).isEqualTo(ExitCodes.SUCCESS);

        assertThat(out.toString(UTF_8))
                .contains("Usage: binnacle COMMAND", "Counts.", "Usage: binnacle count [-h]", "--to=<n>", "--help");
    }

    @Test
    void without_a_known_command_the_exit_code_is_that_of_a_usage_error() {
        assertThat(run()).isEqualTo(ExitCodes.USAGE);
        assertThat(run("cuont")).isEqualTo(ExitCodes.USAGE);

        assertThat(err.toString(UTF_8)).contains("Usage: binnacle COMMAND", "there is no command 'cuont'");
    }

    /** A command with one option. */
    @Command(name = "count", description = "Counts.", exitCodeOnInvalidInput = ExitCodes.ERROR)
    public static final class CountCommand extends Subcommand {
        @Option(names = "--to", paramLabel = "<n>", description = "Last number.")
        private int last;

        @Override
        public Integer call() throws IOException {
            if (last < 0) {
                throw usageError("--to must not be negative");
            }
            if (last == 0) {
                throw new IOException("no such file");
            }
            out().println(last);
            return ExitCodes.SUCCESS;
        }
    }

    /** Counts its instances. */
    @Command(name = "unused", description = "Is only listed.")
    public static final class UnusedCommand extends Subcommand {
        private static int instanceCount;

        public UnusedCommand() {
            instanceCount++;
        }

        @Override
        public Integer call() {
            throw new AssertionError("not called");
        }
    }
}
