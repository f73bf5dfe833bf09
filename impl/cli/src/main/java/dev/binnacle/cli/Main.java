package dev.binnacle.cli;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs {@code binnacle COMMAND [OPTIONS]}. Only the class of the chosen command is instantiated. */
@Command(
        name = "binnacle",
        description = "An etcd-compatible store and its tools.",
        synopsisSubcommandLabel = "COMMAND")
public final class Main {
    private static final int HELP_WIDTH = 110;
    private static final List<String> HELP = List.of("-h", "--help", "help");

    private Main() {}

    public static void main(String[] args) {
        HeapGrowthLimit.applyToCommand();
        System.exit(run(args, System.out, System.err));
    }

    /** Runs a command and returns its exit code. */
    public static int run(String[] args, PrintStream out, PrintStream err) {
        CommandLine root = new CommandLine(new Main());
        if (args.length == 0 || HELP.contains(args[0])) {
            commands().forEach(provider -> root.addSubcommand(provider.get().prepare(out, err)));
            root.setUsageHelpWidth(HELP_WIDTH).usage(args.length == 0 ? err : out);
            return args.length == 0 ? ExitCodes.USAGE : ExitCodes.SUCCESS;
        }
        for (ServiceLoader.Provider<Subcommand> provider : commands()) {
            if (provider.type().getAnnotation(Command.class).name().equals(args[0])) {
                Subcommand command = provider.get();
                root.addSubcommand(command.prepare(out, err));
                return execute(root, command, args);
            }
        }
        err.println("binnacle: there is no command '" + args[0] + "'; 'binnacle --help' lists the commands");
        return ExitCodes.USAGE;
    }

    private static List<ServiceLoader.Provider<Subcommand>> commands() {
        return ServiceLoader.load(Subcommand.class).stream().toList();
    }

    private static int execute(CommandLine root, Subcommand command, String[] args) {
        return root.setOut(writer(command.out()))
                .setErr(writer(command.err()))
                .setUsageHelpWidth(HELP_WIDTH)
                .setParameterExceptionHandler((exception, arguments) -> command.reportUsageError(exception))
                .setExecutionExceptionHandler((exception, commandLine, result) -> command.reportFailure(exception))
                .execute(args);
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }
}
