package dev.binnacle.faults.bench;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.faults.delay.SyncDelay;
import dev.binnacle.faults.host.Checkout;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.reports.compare.BenchComparison;
import dev.binnacle.reports.compare.Margins;
import dev.binnacle.reports.json.MalformedFileException;
import dev.binnacle.reports.page.ReportWriter;
import dev.binnacle.reports.run.Activity;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunEnvironment;
import dev.binnacle.reports.run.RunIdentity;
import dev.binnacle.reports.run.RunIdentity.RunKind;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunWriter;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.ValidatorResult;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code ./binnacle bench}: measures, writes a run directory and its report, compares it with a baseline and
 * prints one verdict.
 */
@Command(
        name = "bench",
        description = "Measures Binnacle, etcd or another store on this machine, and writes a report.",
        exitCodeOnInvalidInput = ExitCodes.ERROR,
        exitCodeOnExecutionException = ExitCodes.ERROR,
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./binnacle bench                                 the standard cases, which take hours",
            "  ./binnacle bench --quick                         the most important cases",
            "  ./binnacle bench --calls --rounds 3              each kind of call, through etcd's client for Go",
            "  ./binnacle bench --etcd /opt/etcd-3.7/etcd       with another etcd than /usr/bin/etcd",
            "  ./binnacle bench --cases 'put-.*' --rounds 3",
            "  ./binnacle bench --quick --round-trip-ms 2 --sync-ms 3            as in three zones of a cloud",
            "  ./binnacle bench --store kine.store --quick      another store, in the cases that it supports",
            "  ./binnacle bench --quick --against runs/accepted --margin 0.1     fails if slower by more than 10 %%",
            "  ./binnacle bench --quick --alone --previous ../base/binnacle --margin 0.2 --tail-margin 1",
            "  ./binnacle bench --alone --previous ../base/binnacle --cases range-1x1 --follower --metrics p50Us",
            "",
            "Exit codes: 0 measured (and within the margin), 1 slower by more than the margin, 2 inconclusive, 3 failed.",
            "Run it on a quiet machine: the report shows how many cores other processes used."
        })
public final class BenchCommand extends Subcommand {
    /** Each look at the intervals is a chance of a wrong verdict, so a comparison takes only a few. */
    private static final int LOOK_COUNT = 4;

    @Option(names = "--out", paramLabel = "DIR", description = "the run directory to create (default: runs/bench-TIME)")
    private @Nullable Path directory;

    @Option(names = "--etcd", paramLabel = "FILE", description = "etcd binary to compare with (default: /usr/bin/etcd)")
    private @Nullable Path etcd;

    @Option(
            names = "--store",
            paramLabel = "FILE",
            description = "measure the store that this file describes, as for a campaign; --etcd and"
                    + " --binnacle add those systems")
    private @Nullable Path storeFile;

    private final List<String> notJudged = new ArrayList<>();

    @Option(
            names = "--binnacle",
            paramLabel = "FILE",
            description = "launcher of the Binnacle to measure, such as that of a package (default: this checkout)")
    private @Nullable Path launcher;

    @Option(
            names = "--previous",
            paramLabel = "FILE",
            description = "launcher of another build of Binnacle to compare with in the same rounds")
    private @Nullable Path previous;

    @Option(
            names = "--kube-apiserver",
            paramLabel = "FILE",
            description = "also create pods through this API server (cases: pods, pods-warm)")
    private @Nullable Path apiServer;

    @Option(
            names = "--go-client",
            paramLabel = "FILE",
            description =
                    "also load a large cluster with this build of fault-injection/go-client (cases: go-.*, large-.*)")
    private @Nullable Path goClient;

    @Option(
            names = "--round-trip-ms",
            paramLabel = "MS",
            description = "time added to each round trip between members (default: 0)")
    private double roundTripMs;

    @Option(names = "--sync-ms", paramLabel = "MS", description = "time added to each sync; needs perl (default: 0)")
    private double syncMs;

    @Option(
            names = "--growth",
            description = "also other numbers of keys, watchers and leases, and other sizes of values")
    private boolean includesGrowth;

    @Option(names = "--long", description = "as --growth, and also 30 minutes of load and 10 million objects of 3.2 kB")
    private boolean includesLong;

    @Option(names = "--alone", description = "do not measure etcd")
    private boolean isBinnacleOnly;

    @Option(
            names = "--calls",
            description = "each kind of call in place of the other cases, 0.3 s each; needs Go or --go-client")
    private boolean timesCalls;

    @Option(names = "--quick", description = "put, range, start and failover only, 2 s each")
    private boolean isQuick;

    @Option(
            names = "--cases",
            paramLabel = "REGEX",
            description = "only cases whose whole name matches; each alternative must match one")
    private String cases = ".*";

    @Option(names = "--rounds", paramLabel = "N", description = "number of measurements of each case (default: 7)")
    private int rounds = 7;

    @Option(
            names = "--rounds-max",
            paramLabel = "N",
            description = "limit of the rounds while a comparison is undecided (default: 4 times --rounds)")
    private @Nullable Integer roundsMax;

    private int lastRound;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "seconds per measurement (default: 3, quick: 2, calls: 0.3)")
    private @Nullable Double seconds;

    @Option(
            names = "--against",
            paramLabel = "RUN_DIR",
            description = "run directory of an accepted bench to compare with")
    private @Nullable Path accepted;

    @Option(
            names = "--margin",
            paramLabel = "SHARE",
            description = "tolerated increase of the cost as a fraction (default: 0.1)")
    private double margin = 0.1;

    @Option(
            names = "--tail-margin",
            paramLabel = "SHARE",
            description = "the margin for p99 and above and for failover, which vary most (default: as --margin)")
    private @Nullable Double tailMargin;

    @Option(
            names = "--metrics",
            paramLabel = "NAME",
            split = ",",
            description = "only these metrics decide a comparison, such as p50Us,perSecond (default: all usual ones)")
    private List<String> metrics = new ArrayList<>();

    @Option(names = "--members", paramLabel = "N", description = "members of each cluster, from 3 to 9 (default: 3)")
    private @Nullable Integer memberCount;

    @Option(names = "--follower", description = "send to a follower what would go to the leader")
    private boolean loadsFollower;

    @Option(names = "--summary", paramLabel = "FILE", description = "append the results to this file, in Markdown")
    private @Nullable Path summaryFile;

    @Override
    public Integer call() throws IOException, MalformedFileException, InterruptedException {
        BenchPlan plan;
        Margins margins;
        RunDirectory acceptedRun;
        try {
            plan = plan();
            margins = new Margins(
                    margin,
                    tailMargin == null ? margin : tailMargin,
                    metrics.stream().map(Metric::named).toList());
            acceptedRun = accepted == null ? null : RunDirectory.read(accepted);
        } catch (MalformedFileException | IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
        if (roundsMax != null && roundsMax < rounds) {
            throw usageError("--rounds-max is " + roundsMax + ", but must be at least --rounds, which is " + rounds);
        }
        if (!metrics.isEmpty() && previous == null && accepted == null) {
            throw usageError("--metrics decide a comparison, so name a baseline with --previous or --against");
        }
        if (acceptedRun != null) {
            requireComparable(acceptedRun, plan);
        }
        if (summaryFile != null) { // a file that cannot be written must not show only after hours
            Files.writeString(summaryFile, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        try {
            return measure(plan, run -> comparisons(run, acceptedRun, margins));
        } catch (StatusRuntimeException | CompletionException e) {
            throw new IOException("a request of the benchmark failed: " + e.getMessage(), e);
        }
    }

    private Delays delays() {
        return new Delays(roundTripMs, syncMs);
    }

    private void requireComparable(RunDirectory acceptedRun, BenchPlan plan) {
        if (!acceptedRun.run().isBench()) {
            throw usageError("--against needs the run of a bench, but " + accepted + " is a campaign");
        }
        Map<String, String> earlier = acceptedRun.run().environment().properties();
        String earlierDelays = earlier.getOrDefault(Delays.PROPERTY, Delays.NONE.text());
        if (!earlierDelays.equals(delays().text())) {
            throw usageError("--against: " + accepted + " was measured with other delays; use " + earlierDelays);
        }
        String earlierLayout = earlier.getOrDefault(ClusterLayout.PROPERTY, ClusterLayout.USUAL.text());
        if (!earlierLayout.equals(layoutOfOptions().text())) {
            throw usageError("--against: " + accepted + " was measured with " + earlierLayout + "; use the same");
        }
        List<String> lacking = plan.cases().stream()
                .filter(each -> !acceptedRun.run().activity().cases().contains(each))
                .map(BenchCase::name)
                .toList();
        if (!lacking.isEmpty() && new CasePattern(cases).namesCases()) {
            throw usageError("--against: " + accepted + " lacks the cases " + String.join(", ", lacking)
                    + ", which could not be judged; leave them out of --cases, or accept a run that has them");
        }
    }

    private ClusterLayout layoutOfOptions() {
        return new ClusterLayout(memberCount == null ? BenchPlan.MEMBER_COUNT : memberCount, loadsFollower);
    }

    private ClusterLayout layout(@Nullable StoreFile store) {
        if (memberCount != null && store != null) {
            throw new IllegalArgumentException("--members does not go with --store; set the nodes in " + storeFile);
        }
        if (memberCount != null
                && (memberCount < BenchPlan.MEMBER_COUNT || memberCount > ClusterLayout.MEMBER_COUNT_MAX)) {
            throw new IllegalArgumentException(
                    "--members must be between " + BenchPlan.MEMBER_COUNT + " and " + ClusterLayout.MEMBER_COUNT_MAX);
        }
        return store == null ? layoutOfOptions() : new ClusterLayout(store.memberCount(), loadsFollower);
    }

    private void requireDelayedSyncs(BenchPlan plan) throws IOException {
        boolean isNeeded = plan.experiments().stream()
                .anyMatch(each ->
                        Objects.requireNonNullElse(each.delays(), delays()).syncUs() > 0);
        String reason = isNeeded ? SyncDelay.unavailableReason() : "";
        if (!reason.isEmpty()) {
            throw new IOException("syncs cannot be delayed here: " + reason);
        }
    }

    private int measure(BenchPlan plan, Function<RunDirectory, List<BenchComparison>> compare)
            throws IOException, MalformedFileException, InterruptedException {
        requireDelayedSyncs(plan);
        Path checkout = Checkout.root();
        List<BenchSystem> benchSystems = systems(plan.store(), checkout);
        if (goClient == null
                && plan.cases().stream().anyMatch(each -> each.name().matches(GoClient.CASES))) {
            goClient().build(checkout);
        }
        Instant started = Instant.now();
        String id = "bench-"
                + DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss", Locale.ROOT)
                        .withZone(ZoneOffset.UTC)
                        .format(started);
        Path runDirectory = directory == null ? Path.of("runs", id) : directory;
        Path data = Files.createDirectories(runDirectory.toAbsolutePath()).resolve("data");
        RunIdentity identity = new RunIdentity(RunKind.BENCH, id, "", null);
        RunEnvironment setup = setup(benchSystems, plan, checkout);
        Function<List<ValidatorResult>, RunSummary> summary = validators -> new RunSummary(
                identity,
                setup,
                new RunSummary.RunTiming(
                        started, Duration.between(started, Instant.now()).toMillis()),
                validators,
                Activity.ofBench(plan.cases()));
        List<BenchComparison> comparisons;
        try (RunWriter writer = RunWriter.create(runDirectory)) {
            Bench bench = new Bench(benchSystems, plan, delays(), data, writer, this::printMeasurement);
            comparisons = runUntilDecided(
                    bench,
                    plan,
                    () -> compare.apply(new RunDirectory(
                            runDirectory,
                            summary.apply(List.of()),
                            List.of(),
                            List.of(),
                            List.of(),
                            bench.measurements())));
            Files.deleteIfExists(data);
            List<ValidatorResult> validators = new ArrayList<>();
            validators.add(ResultSanity.check(bench.measurements(), plan.cases()));
            ValidatorResult.notJudged(notJudged).ifPresent(validators::add);
            comparisons.forEach(comparison -> validators.add(comparison.result()));
            writer.finish(summary.apply(validators));
        }
        return report(runDirectory, comparisons);
    }

    private List<BenchComparison> runUntilDecided(Bench bench, BenchPlan plan, Supplier<List<BenchComparison>> compare)
            throws IOException, InterruptedException {
        long furtherRounds = (roundsMax == null ? (long) LOOK_COUNT * rounds : roundsMax) - rounds;
        lastRound = rounds;
        bench.runUntil(lastRound, plan.experiments());
        for (int look = 1; look < LOOK_COUNT; look++) {
            List<String> undecided = BenchComparison.undecidedCases(compare.get());
            lastRound = Math.toIntExact(rounds + furtherRounds * look / (LOOK_COUNT - 1));
            if (!undecided.isEmpty() && lastRound > bench.roundCount()) {
                out().println("Undecided after round " + bench.roundCount() + ": " + String.join(", ", undecided));
                bench.runUntil(lastRound, plan.experimentsFor(undecided));
            }
        }
        return compare.get();
    }

    /** The first system is the subject of the comparison with an accepted run. */
    private List<BenchSystem> systems(@Nullable StoreFile store, Path checkout) throws IOException {
        List<BenchSystem> systems = new ArrayList<>();
        if (store != null) {
            systems.add(BenchSystem.of(store));
        }
        if (store == null || launcher != null) {
            systems.add(launcher == null ? BenchSystem.checkout(checkout) : BenchSystem.launcher("binnacle", launcher));
        }
        if (previous != null) {
            systems.add(BenchSystem.launcher(BenchComparison.PREVIOUS, previous));
        }
        if (!isBinnacleOnly && (store == null || etcd != null)) {
            systems.add(BenchSystem.etcd(etcd == null ? BenchSystem.DEBIAN_ETCD : etcd));
        }
        if (systems.stream().map(BenchSystem::name).distinct().count() < systems.size()) {
            throw usageError("two systems are named " + systems.get(0).name() + "; change the name in " + storeFile);
        }
        return systems;
    }

    /** Returns the cases that the store supports, and notes the others for the report. */
    private List<BenchCase> supportedCases(StoreFile store, List<BenchCase> selected) {
        List<BenchCase> supported = selected.stream()
                .filter(each -> BenchPlan.supports(store, each))
                .toList();
        String skipped = selected.stream()
                .filter(each -> !supported.contains(each))
                .map(BenchCase::name)
                .collect(Collectors.joining(", "));
        if (supported.isEmpty()) {
            throw new IllegalArgumentException(
                    "the api and the nodes of " + storeFile + " allow none of the cases " + skipped);
        }
        if (!skipped.isEmpty() && new CasePattern(cases).namesCases()) {
            throw new IllegalArgumentException("the api and the nodes of " + storeFile + " do not allow the cases "
                    + skipped + ", which could not be judged; leave them out of --cases");
        }
        notJudged.addAll(store.api().notJudged());
        notJudged.add("TLS");
        if (!skipped.isEmpty()) {
            notJudged.add("the cases " + skipped);
        }
        return supported;
    }

    private BenchPlan plan() throws IOException {
        List<Experiment> external = externalExperiments();
        StoreFile store = storeFile == null ? null : StoreFile.read(storeFile);
        List<BenchCase> allCases = new ArrayList<>(
                timesCalls
                        ? external.stream()
                                .flatMap(each -> each.cases().stream())
                                .toList()
                        : BenchPlan.casesOf(scope(), external));
        if (store != null && store.api().isKubernetes() && scope() == BenchPlan.Scope.QUICK) {
            allCases.addAll(KubernetesTraffic.calmStart().cases()); // in place of the puts
        }
        List<BenchCase> selectedCases = new CasePattern(cases).select(allCases);
        double measurementSeconds = seconds == null ? usualSeconds() : seconds;
        return new BenchPlan(
                store == null ? selectedCases : supportedCases(store, selectedCases),
                rounds,
                measurementSeconds,
                external,
                layout(store),
                store);
    }

    private List<Experiment> externalExperiments() throws IOException {
        if (apiServer != null && !(Files.isRegularFile(apiServer) && Files.isExecutable(apiServer))) {
            throw new IllegalArgumentException("--kube-apiserver: " + apiServer
                    + " cannot be executed; name the program kube-apiserver of a Kubernetes release");
        }
        if (apiServer != null && ModuleLayer.boot().findModule("java.net.http").isEmpty()) {
            throw new IllegalArgumentException(
                    "--kube-apiserver needs a whole Java runtime; use a checkout or the archive no-runtime");
        }
        if (goClient != null && !(Files.isRegularFile(goClient) && Files.isExecutable(goClient))) {
            throw new IllegalArgumentException("--go-client: " + goClient
                    + " cannot be executed; create it with fault-injection/go-client/build FILE");
        }
        GoClient client = goClient();
        if (timesCalls) {
            if (isQuick || includesGrowth || includesLong || apiServer != null) {
                throw new IllegalArgumentException(
                        "--calls has cases of its own, so it does not go with --quick, --growth, --long or --kube-apiserver");
            }
            return CallExperiments.all(client);
        }
        List<Experiment> experiments = new ArrayList<>();
        if (scope() != BenchPlan.Scope.QUICK) {
            if (goClient != null || new CasePattern(cases).namesCases()) {
                ApiServerLoad.compactingOften(client).forEach(experiments::add);
            } else if (storeFile == null) {
                notJudged.add("the cases large-.*, which need Go and run if --cases names them");
            }
        }
        if (apiServer != null) {
            experiments.add(PodCreation.through(apiServer));
        }
        if (goClient != null) {
            ApiServerLoad.experiments(client, delays()).forEach(experiments::add);
        }
        return experiments;
    }

    private GoClient goClient() throws IOException {
        return goClient == null ? GoClient.of(Checkout.root()) : new GoClient(goClient);
    }

    private double usualSeconds() {
        if (timesCalls) {
            return 0.3;
        }
        return isQuick ? 2 : 3;
    }

    private BenchPlan.Scope scope() {
        if (includesLong || includesGrowth) {
            return includesLong ? BenchPlan.Scope.LONG : BenchPlan.Scope.GROWTH;
        }
        return isQuick ? BenchPlan.Scope.QUICK : BenchPlan.Scope.STANDARD;
    }

    private RunEnvironment setup(List<BenchSystem> benchSystems, BenchPlan plan, Path checkout) {
        List<TestedSystem> systems = benchSystems.stream()
                .map(benchSystem -> new TestedSystem(
                        benchSystem.name(),
                        benchSystem.version(),
                        IntStream.rangeClosed(1, plan.memberCount())
                                .mapToObj(number -> benchSystem.name().substring(0, 1) + number)
                                .toList(),
                        String.join(" ", benchSystem.command())))
                .toList();
        Map<String, String> properties = BenchEnvironment.environment(checkout, delays(), layoutOfOptions());
        benchSystems.stream()
                .filter(system -> system.name().equals("etcd"))
                .forEach(etcdSystem -> properties.put(
                        "etcd's database",
                        etcdSystem.lockFlags().isEmpty()
                                ? "may be evicted"
                                : "locked in memory in the large cluster, and in no other case"));
        return new RunEnvironment(systems, "processes", List.of(), BenchEnvironment.commandLine("bench"), properties);
    }

    private static List<BenchComparison> comparisons(
            RunDirectory run, @Nullable RunDirectory acceptedRun, Margins margins) {
        List<BenchComparison> comparisons = new ArrayList<>();
        BenchComparison.withPrevious(run, "binnacle", margins).ifPresent(comparisons::add);
        if (acceptedRun != null) {
            comparisons.addAll(BenchComparison.withAccepted(acceptedRun, run, margins));
        }
        return comparisons;
    }

    private void printMeasurement(Measurement measurement) {
        out().println(BenchOutput.progressLine(measurement, lastRound));
    }

    private int report(Path runDirectory, List<BenchComparison> comparisons)
            throws IOException, MalformedFileException {
        RunDirectory run = RunDirectory.read(runDirectory);
        Path page = runDirectory.resolve(ReportWriter.PAGE);
        ReportWriter.write(run, page);
        BenchOutput output = new BenchOutput(run, comparisons);
        output.lines(page).forEach(out()::println);
        if (summaryFile != null) {
            output.appendSummaryTo(summaryFile);
        }
        return switch (run.run().verdict()) {
            case VALID -> ExitCodes.SUCCESS;
            case INVALID -> ExitCodes.FAILURE;
            case UNKNOWN, NOT_APPLICABLE -> ExitCodes.UNDECIDED;
        };
    }
}
