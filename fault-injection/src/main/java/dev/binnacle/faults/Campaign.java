package dev.binnacle.faults;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.faults.cluster.ContainerBackend;
import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.faults.injection.BuildChanges;
import dev.binnacle.faults.nemesis.SwarmScenarioGenerator;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.faults.store.TextFile;
import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.reports.figure.StepSummary;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Runs a list of scenarios one after the other and prints one verdict for all of them. */
final class Campaign {
    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int DETAILS_MAX = 5;
    private static final int DETAIL_LENGTH_MAX = 400;

    private final CampaignOptions options;
    private final Path checkout;
    private final PrintStream out;
    private final @Nullable StoreFile store;
    private final @Nullable Path previousRoot;
    private final StepSummary summary = new StepSummary();
    private final TreeSet<String> faultKinds = new TreeSet<>();
    private @Nullable SystemUnderTest system; // without a store file, it is the same for every backend
    private @Nullable List<String> notJudged; // what none of the runs so far has judged
    private TestEnvironment.@Nullable PreviousBuild previous;
    private int faultCount;
    private long okRequestCount;

    Campaign(CampaignOptions options, Path checkout, PrintStream out) throws IOException {
        this.store = options.readStore();
        this.previousRoot = options.previous();
        this.options = options;
        this.checkout = checkout;
        this.out = out;
    }

    /** Returns the exit code. */
    int execute() throws IOException {
        switch (options.task()) {
            case DOCTOR -> new DoctorCommand(out).execute();
            case CLEAN -> clean();
            case KNOWN_ISSUES -> {
                return runKnownIssues();
            }
            default -> {
                return run();
            }
        }
        return 0;
    }

    private void clean() throws IOException {
        List<String> found = ClusterReservation.cleanAll(Campaign::removeLeftoverContainers);
        out.println(found.isEmpty() ? "nothing to remove" : "removed:\n  " + String.join("\n  ", found));
    }

    private static List<String> removeLeftoverContainers(ClusterReservation reservation) throws IOException {
        return TestEnvironment.unavailableReason("testcontainers").isEmpty()
                ? ContainerBackend.removeLeftovers(reservation)
                : List.of();
    }

    private int run() throws IOException {
        if (options.runs() < 1) {
            throw new IllegalArgumentException("--runs must be at least 1");
        }
        removeLeftovers();
        BackendChoice.Choice choice =
                BackendChoice.choose(options.backend(), TestEnvironment::unavailableReason, backend -> {
                    TestEnvironment candidate = environment(backend);
                    return new BackendChoice.Choice(candidate, new CampaignPlan(options, candidate).runs());
                });
        TestEnvironment environment = choice.environment();
        List<PlannedRun> plan = choice.runs();
        print(environment, plan.size());
        List<RunVerdict> verdicts = new ArrayList<>();
        for (int i = 0; i < plan.size(); i++) {
            CampaignRun.RunResult result = run(environment, plan.get(i), (i + 1) + "/" + plan.size());
            verdicts.add(result.verdict());
        }
        return printVerdict(RunVerdict.worst(verdicts), plan.size() + " runs");
    }

    /**
     * Runs the scenario of every known issue; a run is VALID if its verdict is the expected one, which may be INVALID.
     */
    private int runKnownIssues() throws IOException {
        if (store != null) {
            throw new IllegalArgumentException("known-issues runs on Binnacle and etcd, and not with --store");
        }
        removeLeftovers();
        TestEnvironment environment = BackendChoice.choose(
                        options.backend(),
                        TestEnvironment::unavailableReason,
                        backend -> new BackendChoice.Choice(environment(backend), List.of()))
                .environment();
        print(environment, KnownIssue.ALL.size());
        List<RunVerdict> verdicts = new ArrayList<>();
        int asExpectedCount = 0;
        for (KnownIssue knownIssue : KnownIssue.ALL) {
            CampaignRun.RunResult result =
                    run(environment, knownIssue.plannedRun(options.seedOrElse(1)), knownIssue.name());
            RunVerdict comparison = knownIssue.compareWithExpected(result.validatorResults());
            out.println("  " + (comparison == RunVerdict.VALID ? "as expected: " : "NOT as expected: ")
                    + knownIssue.expectedVerdict());
            asExpectedCount += comparison == RunVerdict.VALID ? 1 : 0;
            verdicts.add(comparison);
        }
        return printVerdict(
                RunVerdict.worst(verdicts),
                asExpectedCount + " of " + KnownIssue.ALL.size() + " known issues with the expected verdict");
    }

    private void removeLeftovers() throws IOException {
        List<String> leftovers = ClusterReservation.cleanAll(Campaign::removeLeftoverContainers);
        if (!leftovers.isEmpty()) {
            out.println("removed leftovers of a crashed campaign: " + leftovers.size() + " items");
        }
    }

    private void print(TestEnvironment environment, int runs) {
        out.println("system "
                + (environment.system().name() + " " + environment.system().version()).strip() + ", backend "
                + environment.backend() + ", " + runs + " runs");
        if (previous != null) {
            out.println("  members begin with the build in " + previous.root());
        }
        Map<String, Set<String>> faultsByReason = new TreeMap<>();
        SwarmScenarioGenerator.skippedFaults(environment.missingCapabilities())
                .forEach((fault, reason) -> faultsByReason
                        .computeIfAbsent(reason, _ -> new TreeSet<>())
                        .add(fault.split(" ", 2)[0]));
        faultsByReason.forEach(
                (reason, faults) -> out.println("  skipped: " + String.join(", ", faults) + " (" + reason + ")"));
    }

    /** Prints the last line and returns the exit code. */
    private int printVerdict(RunVerdict verdict, String subject) throws IOException {
        Path resultPath = options.wantsReport() ? CampaignReports.writeIndex(outputDirectory()) : outputDirectory();
        List<String> remarks = ValidatorResult.notJudged(Objects.requireNonNullElse(notJudged, List.of())).stream()
                .map(ValidatorResult::summary)
                .toList();
        String line = verdict + ": " + subject + ", " + okRequestCount + " successful requests, " + faultCount
                + " faults of " + faultKinds.size() + " kinds";
        remarks.forEach(out::println);
        out.println(line + "; " + resultPath);
        Path summaryFile = options.summary();
        if (summaryFile != null) {
            summary.appendTo(summaryFile, "Campaign " + line, remarks);
        }
        return switch (verdict) {
            case VALID -> ExitCodes.SUCCESS;
            case INVALID -> ExitCodes.FAILURE;
            case UNKNOWN, NOT_APPLICABLE -> ExitCodes.UNDECIDED;
        };
    }

    private Path outputDirectory() {
        return options.out() == null ? Path.of("target/campaigns").toAbsolutePath() : options.out();
    }

    private TestEnvironment environment(String backend) throws IOException {
        if (backend.equals(TestEnvironment.SIMULATION)) {
            throw new IllegalArgumentException("the backend simulation runs only Binnacle, and no tasks, scenario files"
                    + " or generated clients; use --backend proxy or netns");
        }
        if (store != null) {
            return new TestEnvironment(
                    SystemUnderTest.of(store, options.memberFlags(), backend.equals("proxy")),
                    backend,
                    checkout,
                    null,
                    options.memoryMib(),
                    options.warmUpNs());
        }
        if (system == null) {
            system = options.system().equals("etcd")
                    ? SystemUnderTest.etcd(options.etcd(), options.memberFlags())
                    : options.patched(binnacle(checkout, options.memberFlags()));
            Path root = previousRoot == null && options.hasPatchedClasses() && hasUpgrade() ? checkout : previousRoot;
            previous = root == null ? null : new TestEnvironment.PreviousBuild(root, binnacle(root, List.of()));
        }
        return new TestEnvironment(system, backend, checkout, previous, options.memoryMib(), options.warmUpNs());
    }

    private SystemUnderTest binnacle(Path root, List<String> flags) throws IOException {
        if (options.memoryMib() > 0) {
            return SystemUnderTest.binnacleWithMemory(root, flags, options.memoryMib());
        }
        return options.hasPackagedJvm()
                ? SystemUnderTest.packagedBinnacle(root, flags)
                : SystemUnderTest.binnacle(root, flags);
    }

    /** For a planted bug, the previous build is the same one without the bug. */
    private boolean hasUpgrade() throws IOException {
        Path scenario = options.scenario();
        return scenario != null && TextFile.read(scenario).contains(" " + BuildChanges.UPGRADE + " ");
    }

    private CampaignRun.RunResult run(TestEnvironment environment, PlannedRun plannedRun, String position)
            throws IOException {
        String id = ID.format(Instant.now()) + "-" + plannedRun.scenario().seed();
        Path directory = outputDirectory().resolve(id);
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new IOException("cannot create " + directory + "; name a writable folder with --out", e);
        }
        CampaignRun run = new CampaignRun(environment, plannedRun, directory);
        CampaignRun.RunResult result;
        ProgressPrinter progress = ProgressPrinter.start(out, "run " + position + ": ", run::progress);
        try {
            result = run.execute(id, SwarmScenarioGenerator.skippedFaults(environment.missingCapabilities()));
        } catch (IOException | RuntimeException e) {
            result = run.resultOfFailure(e); // the remaining runs may still succeed
            run.writeFailure(id, result);
        } finally {
            progress.stop();
        }
        for (FaultRecord faultRecord : result.faultRecords()) {
            if (faultRecord.isInjected()) {
                faultCount++;
                faultKinds.add(faultRecord.affected().fault());
            }
        }
        okRequestCount += result.okRequestCount();
        if (!result.notJudged().isEmpty()) { // it is empty only if the run did not start
            notJudged = notJudged == null
                    ? result.notJudged()
                    : notJudged.stream().filter(result.notJudged()::contains).toList();
        }
        print(position, plannedRun, result);
        summary.addRun(plannedRun.title(), result.verdict(), result.validatorResults());
        out.println("  "
                + (options.wantsReport() && result.hasRunFile() ? CampaignReports.writeReport(directory) : directory));
        return result;
    }

    private void print(String position, PlannedRun plannedRun, CampaignRun.RunResult result) {
        out.println("run " + position + ": " + result.verdict() + ", " + plannedRun.title()
                + ", "
                + result.okRequestCount() + " ok, "
                + result.faultRecords().stream().filter(FaultRecord::isInjected).count() + " faults; "
                + String.join(" ", plannedRun.scenario().workloads()));
        for (ValidatorResult each : result.validatorResults()) {
            if (each.verdict().compareTo(RunVerdict.VALID) > 0) {
                out.println("  " + each.verdict() + " " + each.name() + ": " + each.summary());
                printDetails(each);
            } else if (!plannedRun.scenario().neighbours().isEmpty() && !each.listsExclusions()) {
                out.println("  " + each.name() + ": " + each.summary());
            }
        }
    }

    /** Prints the first sentences of each violation that has a page, and the first others. */
    private void printDetails(ValidatorResult result) {
        Map<String, Integer> countsByFile = new HashMap<>();
        for (ValidatorResult.Evidence evidence : result.evidence()) {
            int count = countsByFile.merge(String.valueOf(evidence.file()), 1, Integer::sum);
            String text = evidence.text();
            if (count == 1 && evidence.file() != null && !text.equals(result.summary())) {
                out.println("  " + result.verdict() + " " + result.name() + ": " + text);
            } else if (count <= DETAILS_MAX && !text.equals(result.summary())) {
                out.println("    "
                        + (text.length() <= DETAIL_LENGTH_MAX ? text : text.substring(0, DETAIL_LENGTH_MAX) + " ..."));
            }
        }
    }
}
