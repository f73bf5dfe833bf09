package dev.binnacle.faults;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.faults.host.Checkout;
import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.faults.neighbour.NeighbourKind;
import dev.binnacle.faults.workload.Workloads;
import java.io.IOException;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ./binnacle campaign}. */
@Command(
        name = "campaign",
        description = {
            "Runs workloads on a real cluster, injects faults and checks the recorded history.",
            "Without options, it runs the smoke campaign: ten scenarios, about ten minutes in total.",
            "With only --store, it runs the default campaign: one scenario with all of the store's API, about two minutes."
        },
        exitCodeOnInvalidInput = ExitCodes.ERROR,
        exitCodeOnExecutionException = ExitCodes.ERROR)
public final class CampaignCommand extends Subcommand {
    private static final String FOOTER = """

            Workloads: %s
              that need a low rate, such as 4: %s
              that run only if they are named: %s
              of clients with wrong assumptions: %s
              of generated clients, which run without other workloads and faults: %s
            Faults in scenarios:
            %s
            A store file, for another store with etcd's API (docs/checking/other-stores.md):
              name kine
              start kine --listen-address {client} --metrics-bind-address 0 --endpoint sqlite://{data}/db?_sync=EXTRA
              nodes 1
              api kubernetes
              accept version read-revision put-revision late-progress

            Examples:
              ./binnacle campaign
              ./binnacle campaign --seed 7 --runs 20 --duration 30s
              ./binnacle campaign --store kine.store --seed 1 --runs 5
              ./binnacle campaign default --nodes 1 --seed 1 --runs 10
              ./binnacle campaign --workloads neighbours --memory 256 --seed 1
              ./binnacle campaign --previous /opt/binnacle-1.0.0 --seed 1 --runs 20
              ./binnacle campaign --etcd /opt/etcd-3.4.16/etcd --scenario fault-injection/etcd-bugs/progress.txt
              ./binnacle campaign --system etcd --workloads register,serializable-as-linearizable --scenario inbound.txt
                 with inbound.txt:  at 5s partition block-inbound leader for 10s
                                    every 2s..5s one of kill one for 1s..3s | transfer

            Exit codes: 0 VALID, 1 INVALID, 2 UNKNOWN, 3 invalid arguments or a failure of the harness.
            """.formatted(
                    String.join(" ", Workloads.STANDARD),
                    String.join(" ", Workloads.LOW_RATE),
                    String.join(" ", Workloads.ON_REQUEST),
                    String.join(" ", Workloads.KNOWN_ISSUES),
                    String.join(" ", NeighbourKind.workloads()),
                    FaultParser.HELP_TEXT.indent(2).stripTrailing());

    /** A strong reference: the log manager holds loggers only weakly, and a new one would have the default level. */
    private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

    @Mixin
    private CampaignOptions options = new CampaignOptions();

    @Override
    protected CommandLine createCommandLine() {
        CommandLine commandLine = super.createCommandLine();
        String[] lines = FOOTER.replace("%", "%%").split("\n", -1);
        commandLine.getCommandSpec().usageMessage().footer(lines);
        return commandLine;
    }

    @Override
    public Integer call() throws IOException {
        GRPC_LOGGER.setLevel(Level.OFF); // connection errors are expected when members are killed
        if (options.task() == CampaignOptions.Task.HELP) {
            createCommandLine().usage(out());
            return ExitCodes.SUCCESS;
        }
        try {
            return new Campaign(options, Checkout.root(), out()).execute();
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage())); // such as too many nodes
        } catch (Error e) {
            // The JVM would end with 1, the exit code of a violation.
            throw new IllegalStateException("the campaign itself has failed, which says nothing about the store", e);
        }
    }

    CampaignOptions options() {
        return options;
    }
}
