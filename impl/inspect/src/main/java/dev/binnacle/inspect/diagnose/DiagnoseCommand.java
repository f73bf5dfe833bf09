package dev.binnacle.inspect.diagnose;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.diagnosis.ClusterFacts;
import dev.binnacle.diagnosis.ClusterFacts.Contact;
import dev.binnacle.diagnosis.Diagnosis;
import dev.binnacle.diagnosis.DiagnosisRules;
import dev.binnacle.diagnosis.FindingKind;
import dev.binnacle.inspect.ConnectionOptions;
import dev.binnacle.inspect.diagnose.PrefixCounter.BusiestPrefixes;
import dev.binnacle.inspect.source.ClusterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code binnacle diagnose}: says what is wrong with a cluster, where, and what to do. */
@Command(
        name = "diagnose",
        sortOptions = false,
        exitCodeOnInvalidInput = ExitCodes.ERROR,
        exitCodeOnExecutionException = ExitCodes.ERROR,
        customSynopsis = "binnacle diagnose [OPTIONS] [BUNDLE]%n",
        description = {
            "Says what is wrong with a cluster of Binnacle or etcd, where, and what to do.",
            "It asks all members twice, five seconds apart, and tries a read and a watch. It changes nothing.",
            ""
        },
        footer = {
            "",
            "Exit codes: 0 healthy, 1 findings, 2 cannot tell, 3 invalid arguments or files.",
            "",
            "Examples:",
            "  binnacle diagnose --endpoints 10.0.0.1:2379,10.0.0.2:2379",
            "  binnacle diagnose --prefixes             also: which keys get the writes?",
            "  binnacle diagnose --bundle night.json    also save the facts",
            "  binnacle diagnose night.json             repeat that diagnosis offline"
        })
public final class DiagnoseCommand extends Subcommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "BUNDLE",
            description = "A file from --bundle, to diagnose in place of a cluster.")
    private @Nullable Path savedBundle;

    @Option(names = "--json", description = "Print JSON.")
    private boolean printsJson;

    @Option(
            names = "--bundle",
            paramLabel = "<file>",
            description =
                    "Save the facts in a new file, to repeat the diagnosis offline. It holds no keys, values or secrets.")
    private @Nullable Path newBundle;

    @Option(
            names = "--prefixes",
            description = "Also name the prefixes with most writes. This watches all keys for five seconds.")
    private boolean countsPrefixes;

    @Option(
            names = "--ignore",
            split = ",",
            paramLabel = "<code>",
            description = "Leave out findings with these codes, such as mixed-releases.")
    private List<String> ignoredCodes = new ArrayList<>();

    @Option(
            names = "--command-timeout",
            paramLabel = "<duration>",
            description = "Time limit for the answer of a member (default: 3s; the first reading has 2s more).")
    private @Nullable String commandTimeout;

    @ArgGroup(exclusive = false, heading = "%nConnection, also from the variables ETCDCTL_...:%n")
    private ConnectionOptions connection = new ConnectionOptions();

    private final PrefixCounter prefixes = new PrefixCounter();
    private @Nullable BusiestPrefixes busiest;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Set<FindingKind> ignored = ignoredCodes.stream().map(this::kindOf).collect(Collectors.toSet());
        if (savedBundle != null && (newBundle != null || countsPrefixes)) {
            throw usageError(
                    "--bundle and --prefixes need a cluster, but " + savedBundle + " is given as a saved bundle");
        } else if (newBundle != null && Files.isRegularFile(newBundle) && Files.size(newBundle) > 0) {
            throw usageError(newBundle + " exists. To repeat its diagnosis, run: binnacle diagnose " + newBundle
                    + ". To save a new bundle, choose another name");
        }
        FactBundle facts = savedBundle != null ? FactBundle.read(savedBundle) : collect();
        Diagnosis diagnosis =
                DiagnosisRules.diagnose(facts.before(), facts.after()).without(ignored);
        if (printsJson) {
            out().println(DiagnosisJson.of(diagnosis, busiest));
        } else {
            DiagnosisText text = new DiagnosisText(out());
            if (busiest != null) {
                text.print(busiest);
            }
            text.print(diagnosis);
        }
        if (newBundle != null) {
            facts.write(newBundle);
        }
        return switch (diagnosis.health()) {
            case HEALTHY -> ExitCodes.SUCCESS;
            case FINDINGS -> ExitCodes.FAILURE;
            case CANNOT_TELL -> ExitCodes.UNDECIDED;
        };
    }

    private FindingKind kindOf(String code) {
        List<String> codes =
                Arrays.stream(FindingKind.values()).map(FindingKind::code).toList();
        if (!codes.contains(code)) {
            throw usageError("--ignore: there is no finding '" + code + "'; the codes are " + String.join(", ", codes));
        }
        return FindingKind.values()[codes.indexOf(code)];
    }

    private FactBundle collect() throws IOException, InterruptedException {
        ClusterClient client = connection.client(System.getenv(), null);
        String timeout =
                commandTimeout != null ? commandTimeout : System.getenv().getOrDefault("ETCDCTL_COMMAND_TIMEOUT", "");
        int timeoutMs = timeout.isEmpty()
                ? DiagnosisRules.ANSWER_TIMEOUT_MS
                : (int) Math.min(ConnectionOptions.milliseconds("--command-timeout", timeout), 3_600_000);
        try (FactCollector collector = new FactCollector(client)) {
            for (String text : client.endpoints()) {
                collector.add(ClientEndpoint.parse(text, client.tls() != null)
                        .orElseThrow(() -> usageError("the endpoint '" + ClientEndpoint.normalize(text)
                                + "' is not a host and port, such as 10.0.0.1:2379 or https://m1:2379")));
            }
            // This process loads its classes during the first reading, which must not count against a member.
            ClusterFacts before =
                    collector.collect(timeoutMs + DiagnosisRules.INTERVAL_MS - DiagnosisRules.ANSWER_TIMEOUT_MS);
            if (!hasAnswer(before)) {
                before = collector.collect(timeoutMs);
            }
            if (!hasAnswer(before)) {
                return new FactBundle(before, before);
            }
            if (countsPrefixes) {
                watchKeys(collector, before);
            }
            FactCollector.awaitInterval(before);
            ClusterFacts after = collector.collect(timeoutMs);
            busiest = countsPrefixes ? prefixes.busiest() : null;
            return new FactBundle(before, after);
        }
    }

    /** At the leader if it answers calls: a member that is cut off would show no change. */
    private void watchKeys(FactCollector collector, ClusterFacts facts) {
        facts.readings().stream()
                .filter(reading -> reading.contact() == Contact.ANSWERED)
                .max(Comparator.comparing((ClusterFacts.Reading reading) ->
                                reading.failure().isEmpty())
                        .thenComparing(ClusterFacts.Reading::isOfLeader))
                .ifPresent(reading -> {
                    var _ = collector.readerOf(reading).loggedIn().thenAccept(prefixes::watch);
                });
    }

    private static boolean hasAnswer(ClusterFacts facts) {
        return facts.readings().stream().anyMatch(reading -> reading.contact() == Contact.ANSWERED);
    }
}
