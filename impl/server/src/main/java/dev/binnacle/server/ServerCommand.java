package dev.binnacle.server;

import dev.binnacle.cli.Subcommand;
import dev.binnacle.config.FlagOptions;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * {@code binnacle server}: runs one member in this process.
 *
 * <p>The exit codes are those of etcd: 0 after help, version or removal from the cluster; 1 if the flags are
 * incompatible or the member cannot start; 2 for an unknown or malformed flag, and if the member stopped because its
 * disk failed; 3 if the heap is full; after SIGTERM or SIGINT it ends by that signal (with 0 as process 1).
 */
@Command(
        name = "server",
        customSynopsis = "binnacle server [FLAGS]%n",
        description = {"Runs one member of a cluster. Without flags it serves clients on 127.0.0.1:2379.", ""},
        footer = {
            "",
            "Every flag can also be given as a variable (ETCD_LISTEN_CLIENT_URLS) or in a YAML file.",
            "",
            "Examples:",
            "  binnacle server",
            "  binnacle server --name n1 --data-dir /var/lib/binnacle",
            "  binnacle server --name n1 --listen-peer-urls http://10.0.0.1:2380 \\",
            "      --initial-advertise-peer-urls http://10.0.0.1:2380 \\",
            "      --listen-client-urls http://10.0.0.1:2379 --advertise-client-urls http://10.0.0.1:2379 \\",
            "      --initial-cluster n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380,n3=http://10.0.0.3:2380",
            "  binnacle server --config-file member.yaml"
        })
public final class ServerCommand extends Subcommand {
    @Option(
            names = "--dry-run",
            description = "Change nothing, but say whether the move from etcd will work with these flags,"
                    + " and how much disk and heap it needs. etcd may still run. There is no variable for this.")
    private boolean isDryRun;

    @Override
    protected CommandLine createCommandLine() {
        CommandLine commandLine = super.createCommandLine();
        FlagOptions.addTo(commandLine.getCommandSpec(), name -> true);
        commandLine.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, ServerCommand::listFlags);
        return commandLine.setOverwrittenOptionsAllowed(true);
    }

    /** Tools such as envtest search the help for a line that begins with a flag and its two hyphens. */
    private static String listFlags(Help help) {
        return help.optionList().replaceAll("(?m)^( +)-([a-z0-9-]+),\\s+(--\\2)", "$1$3");
    }

    @Override
    protected int reportUsageError(ParameterException exception) {
        return MemberProcess.reportInvalidConfig(FlagOptions.errorOf(exception), err());
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        Map<String, String> flags = FlagOptions.values(commandLine().getParseResult());
        return isDryRun ? DryRun.run(flags, out(), err()) : MemberProcess.run(flags, out(), err());
    }
}
