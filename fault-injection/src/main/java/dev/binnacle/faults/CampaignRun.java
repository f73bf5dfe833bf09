package dev.binnacle.faults;

import dev.binnacle.faults.checks.BackupCheck;
import dev.binnacle.faults.checks.HistoryCheck;
import dev.binnacle.faults.checks.MemberFailureChecks;
import dev.binnacle.faults.checks.MinorityFaultChecks;
import dev.binnacle.faults.checks.OperatorFilesCheck;
import dev.binnacle.faults.checks.RunChecks;
import dev.binnacle.faults.checks.UnjudgedParts;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.cluster.CampaignClusterConfig;
import dev.binnacle.faults.cluster.ClusterBackend;
import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.faults.host.Checkout;
import dev.binnacle.faults.injection.BackupTargetFault;
import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.faults.liveness.LockHandover;
import dev.binnacle.faults.liveness.TimeLimit;
import dev.binnacle.faults.nemesis.CampaignNemesis;
import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.recording.HistoryRecorder;
import dev.binnacle.faults.recording.LeaseEvent;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.faults.workload.HistoryWatcher;
import dev.binnacle.faults.workload.ServiceProbe;
import dev.binnacle.faults.workload.Workload;
import dev.binnacle.faults.workload.WorkloadRunner;
import dev.binnacle.faults.workload.Workloads;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.history.MalformedHistoryException;
import dev.binnacle.reports.run.OutcomeCounts;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs one scenario on one cluster and checks the result. */
final class CampaignRun {
    private static final long CLIENT_STOP_TIMEOUT_MS = 1_600; // longer than the time-out of a request
    private static final int SNAPSHOT_COUNT = 500;
    private static final Pattern NEEDING_HEALED_CLUSTER =
            Pattern.compile("availability.*|.*-during-faults|watch-delivery|self-healing|restore|disks-go-back");

    private final TestEnvironment environment;
    private final String title;
    private final boolean isRequested;
    private final List<ScheduledFault> fixedFaults;
    private final CampaignScenario scenario;
    private final Path directory;
    private final @Nullable NeighbourRun neighbourRun; // takes over a scenario with generated clients
    private final OperationStatistics statistics;
    private final List<Workload> workloads = new ArrayList<>();
    private final ServiceProbe probe = new ServiceProbe();
    private final List<String> harnessErrors = new ArrayList<>();
    private RecordedClient.@Nullable MemberDirectory serving; // the members that served after the faults
    private volatile @Nullable CampaignNemesis nemesis;
    private volatile @Nullable LeaderPoller leaderPoller;
    private volatile @Nullable RunClock clock;

    /** @param directory where the files of the run go; created if absent */
    CampaignRun(TestEnvironment environment, PlannedRun plannedRun, Path directory) {
        this.environment = environment;
        this.isRequested = plannedRun.isRequested();
        this.fixedFaults = plannedRun.fixedFaults();
        this.title = plannedRun.title() + ", on " + environment.system().name();
        this.scenario = plannedRun.scenario();
        this.directory = directory;
        this.neighbourRun = scenario.neighbours().isEmpty() ? null : new NeighbourRun(environment, scenario, directory);
        if (neighbourRun == null) {
            scenario.workloads().forEach(name -> workloads.add(Workloads.of(name)));
        }
        this.statistics =
                new OperationStatistics(workloads.stream().map(Workload::name).toArray(String[]::new));
        workloads.add(new HistoryWatcher());
        if (environment.system().promisesHealing()
                && workloads.stream().noneMatch(Workload::locksOutOtherClients)
                && MinorityFaultChecks.appliesTo(scenario.faults(), waitMsMax())) {
            workloads.add(probe);
        }
    }

    /** How long a fault of a minority may keep the clients of the other members waiting. */
    private long waitMsMax() {
        return MinorityFaultChecks.ELECTION_TIMEOUTS_MAX
                * environment.system().withExtraFlags(scenario.memberFlags()).electionTimeoutMs();
    }

    /** The minimum of successful requests per second for a conclusive run: a fifth of the intended rate, at most 50. */
    static int okRequestsPerSecondMin(CampaignScenario scenario) {
        return Math.max(1, Math.min(50, scenario.stepsPerSecond() / 5));
    }

    /** Describes the current state of the run in one line; callable from any thread. */
    String progress() {
        if (neighbourRun != null) {
            return neighbourRun.progress();
        }
        RunClock startedClock = clock;
        CampaignNemesis activeNemesis = nemesis;
        LeaderPoller currentPoller = leaderPoller;
        if (startedClock == null) {
            return "starting " + scenario.memberCount() + " members";
        }
        OutcomeCounts counts = statistics.total();
        String activeFaults =
                activeNemesis == null || activeNemesis.description().isEmpty()
                        ? ""
                        : " | " + activeNemesis.description();
        String leader = currentPoller == null || currentPoller.term() == 0
                ? ""
                : " | leader " + currentPoller.leader().orElse("-") + " term " + currentPoller.term();
        return TimeUnit.NANOSECONDS.toSeconds(startedClock.nowNs()) + "s of " + scenario.durationNs() / 1_000_000_000L
                + "s | "
                + counts.ok() + " ok " + counts.fail() + " fail "
                + counts.info()
                + " unknown" + leader + activeFaults;
    }

    /** The result of a run. */
    record RunResult(
            Path directory,
            List<ValidatorResult> validatorResults,
            List<FaultRecord> faultRecords,
            long okRequestCount,
            List<String> notJudged) {
        RunVerdict verdict() {
            return RunVerdict.worst(
                    validatorResults.stream().map(ValidatorResult::verdict).toList());
        }

        /**
         * Whether {@code run.json} exists, so that a report can be written; it does not if the harness failed earlier.
         */
        boolean hasRunFile() {
            return Files.exists(directory.resolve("run.json"));
        }
    }

    /** The result of a run whose {@link #execute} threw an exception: UNKNOWN. */
    RunResult resultOfFailure(Exception cause) {
        return new RunResult(
                directory,
                List.of(RunChecks.harness(List.of(
                        cause.getClass() == IOException.class
                                ? String.valueOf(cause.getMessage())
                                : cause.toString()))),
                List.of(),
                0,
                List.of());
    }

    /** Gives a {@link #resultOfFailure} its files, so that a CI system that reads only the reports sees it. */
    void writeFailure(String id, RunResult result) throws IOException {
        var header = new RunFileWriter.RunHeader(id, title, Instant.now(), scenario, environment, List.of());
        new RunFileWriter(directory, header)
                .write(
                        new RunFileWriter.RunFindings(0, result.validatorResults(), List.of(), Map.of()),
                        new OperationStatistics(),
                        List.of());
    }

    /** Runs the scenario to its end. Afterwards only the directory of the run is left on the machine. */
    RunResult execute(String id, Map<String, String> skippedFaults) throws IOException {
        Files.createDirectories(directory);
        try (ClusterReservation reservation = ClusterReservation.acquire()) {
            try {
                return neighbourRun != null
                        ? neighbourRun.execute(reservation, id, title)
                        : executeIn(reservation, id, skippedFaults);
            } finally {
                reservation.clean();
            }
        }
    }

    private RunResult executeIn(ClusterReservation reservation, String id, Map<String, String> skippedFaults)
            throws IOException {
        ClusterBackend backend = environment.open(reservation, scenario.seed());
        Map<Capability, String> missing = environment.missingCapabilities();
        CampaignClusterConfig config = clusterConfig(missing);
        Optional<String> backupUrl = prepareBackup(reservation.directory());
        SystemUnderTest system = environment
                .system()
                .withScenarioFlags(scenario.memberFlags())
                .withExtraFlags(backupUrl
                        .map(url -> List.of("--backup-url=" + url, "--backup-base-interval=10s"))
                        .orElse(List.of()));
        try (CampaignCluster cluster = new CampaignCluster(system, backend, config, reservation.directory())) {
            Optional.ofNullable(environment.previous()).ifPresent(previous -> cluster.beginWith(previous.system()));
            cluster.start();
            ClusterStartup.awaitServing(cluster);
            List<String> initialMembers = cluster.members();
            OperatorFilesCheck operatorFiles = new OperatorFilesCheck();
            if (system.promisesHealing()) {
                operatorFiles.leaveFiles(cluster);
            }
            Instant started = Instant.now();
            RunClock runClock = new RunClock();
            clock = runClock;
            List<ValidatorResult> results = runScenario(cluster, runClock, missing);
            long durationMs = TimeUnit.NANOSECONDS.toMillis(runClock.nowNs());
            List<FaultRecord> faultRecords = Objects.requireNonNull(nemesis).faultRecords();
            results.addAll(0, readHistory().check(faultRecords, system.store() != null));
            results.replaceAll(result -> RunChecks.requireEvidence(result, statistics.coverage()));
            if (backupUrl.isPresent()) {
                results.add(
                        new BackupCheck(readHistory().history()).check(backupUrl.get(), new Random(scenario.seed())));
            }
            if (system.promisesHealing()) {
                results.add(operatorFiles.check(faultRecords));
            }
            checkLockHandover(runClock).ifPresent(results::add);
            if (!scenario.goneBack().isEmpty()) {
                results.add(new DisksGoBackPhase(cluster, runClock, scenario.seed()).run(scenario.goneBack()));
            }
            if (!scenario.restored().isEmpty()) {
                results.add(checkRestore(cluster, runClock));
            }
            checkMembers(cluster, initialMembers, config.logs(), results);
            List<String> notJudged =
                    new ArrayList<>(UnjudgedParts.ofFaults(faultRecords, scenario.memberCount(), missing));
            notJudged.addAll(UnjudgedParts.ofRequests(system.api(), statistics.coverage(), results));
            ValidatorResult.notJudged(notJudged).ifPresent(results::add);
            List<String> members = cluster.allNamesEver();
            new RunFileWriter(
                            directory, new RunFileWriter.RunHeader(id, title, started, scenario, environment, members))
                    .write(
                            new RunFileWriter.RunFindings(durationMs, results, faultRecords, skippedFaults),
                            statistics,
                            Objects.requireNonNull(leaderPoller).samples());
            return new RunResult(
                    directory, results, faultRecords, statistics.total().ok(), notJudged);
        }
    }

    private CampaignClusterConfig clusterConfig(Map<Capability, String> missing) {
        return new CampaignClusterConfig(
                scenario.memberCount(),
                SNAPSHOT_COUNT,
                needs(Capability.DISKS) && !missing.containsKey(Capability.DISKS),
                needs(Capability.CLOCKS) && !missing.containsKey(Capability.CLOCKS),
                directory.resolve("logs"));
    }

    private ValidatorResult checkCoverage(List<FaultRecord> faultRecords) {
        // Only a scenario or --backup brings the fault of the backup.
        List<FaultRecord> requested = faultRecords.stream()
                .filter(fault -> isRequested || fault.affected().fault().equals(BackupTargetFault.NAME))
                .toList();
        return RunChecks.unlessLeftOut(
                RunChecks.coverage(faultRecords, scenario.faults().size()), requested, fixedFaults);
    }

    private ValidatorResult checkRestore(CampaignCluster cluster, RunClock runClock) {
        String reason = environment.missingCapabilities().get(Capability.MISHAPS);
        return reason != null
                ? ValidatorResult.of(
                        "restore",
                        isRequested ? RunVerdict.UNKNOWN : RunVerdict.NOT_APPLICABLE,
                        "The restore was left out: " + reason + ". " + RunChecks.REMEDY_OF_LEFT_OUT,
                        0)
                : new RestorePhase(
                                cluster,
                                runClock,
                                Checkout.launcher(environment.checkout()),
                                new Random(scenario.seed()))
                        .run(scenario.restored());
    }

    private Optional<ValidatorResult> checkLockHandover(RunClock runClock) {
        RecordedClient.MemberDirectory members = Objects.requireNonNull(serving);
        return scenario.workloads().contains("lock") && !members.names().get().isEmpty()
                ? Optional.of(new LockHandover(members, runClock, TimeLimit.DEFAULT).check())
                : Optional.empty();
    }

    /** Adds the checks of logs, exits and the harness. A failure of the harness excuses what it can have caused. */
    private void checkMembers(
            CampaignCluster cluster, List<String> initialMembers, Path logs, List<ValidatorResult> results)
            throws IOException {
        CampaignNemesis finished = Objects.requireNonNull(nemesis);
        var failures = new MemberFailureChecks(
                finished.faultRecords(), environment.system().promisesHealing());
        boolean hasHarmedCluster = !finished.healingErrors().isEmpty();
        Map<String, Path> logsOfEnded = new TreeMap<>();
        // Only the initial members: a joining member gives up if a fault keeps it from reaching the others.
        for (String member :
                initialMembers.stream().filter(cluster::hasEndedByItself).toList()) {
            if (MemberFailureChecks.hasLostPort(cluster.log(member))) {
                harnessErrors.add(member + " could not start, because another process had taken its port");
                hasHarmedCluster = true;
            } else {
                logsOfEnded.put(member, cluster.log(member));
            }
        }
        if (hasHarmedCluster) {
            results.replaceAll(
                    result -> NEEDING_HEALED_CLUSTER.matcher(result.name()).matches()
                            ? RunChecks.excused(
                                    result, "The campaign had failed to end a fault, which may be the cause.")
                            : result);
        }
        results.add(environment.system().store() == null ? failures.logs(logs) : failures.logsOfUnknownStore(logs));
        results.add(failures.exits(initialMembers.size(), logsOfEnded));
        cluster.builds().ifPresent(builds -> results.add(RunChecks.builds(builds.leadersOfOtherBuild())));
        results.add(RunChecks.harness(harnessErrors));
    }

    private boolean needs(Capability capability) {
        return scenario.faults().stream()
                .anyMatch(fault ->
                        FaultParser.parse(fault.words()).requiredCapabilities().contains(capability));
    }

    /** The previous build may be one that promises no more than etcd. */
    private StoreApi judgedApi() {
        SystemUnderTest system = environment.system();
        return system.store() == null && system.name().equals("binnacle") && environment.previous() == null
                ? StoreApi.BINNACLE
                : system.api();
    }

    private List<ValidatorResult> runScenario(
            CampaignCluster cluster, RunClock runClock, Map<Capability, String> missing) throws IOException {
        double cpuPressureBeforeSeconds = HostCapabilities.cpuPressureSeconds(); // the clock has just started
        RecordedClient.MemberDirectory members =
                new RecordedClient.MemberDirectory(cluster::members, cluster.backend()::clientEndpoint);
        List<ValidatorResult> results = new ArrayList<>();
        try (HistoryRecorder recorder = new HistoryRecorder(
                        directory, runClock, statistics, judgedApi(), ClusterStartup.readInitialState(cluster));
                LeaderPoller poller = new LeaderPoller(cluster, runClock);
                RecordedClient adminClient = new RecordedClient(recorder, members, "admin", 0, scenario.seed());
                WorkloadRunner runner = new WorkloadRunner(recorder, scenario.stepsPerSecond())) {
            leaderPoller = poller;
            cluster.recordFaultRequestsWith(adminClient);
            FaultContext<CampaignCluster> context =
                    new FaultContext<>(cluster, poller::leader, new Random(scenario.seed()));
            CampaignNemesis activeNemesis = new CampaignNemesis(context, runClock, missing);
            nemesis = activeNemesis;
            List<String> firstMembers = cluster.members();

            runner.start(workloads, members, scenario.memberCount(), scenario.seed());
            activeNemesis.run(scenario.faults(), scenario.awaitsRecovery());
            runClock.waitUntil(activeNemesis.scheduleStartNs() + scenario.durationNs());
            runner.stop(CLIENT_STOP_TIMEOUT_MS);
            double seconds = runClock.nowNs() / 1e9;
            long okCount = statistics.total().ok();
            // A store that is slow to start has not served less for that, if the schedule has waited for it.
            double waitedSeconds = scenario.awaitsRecovery() ? activeNemesis.scheduleStartNs() / 1e9 : 0;
            long minimum = (long) (okRequestsPerSecondMin(scenario) * (seconds - waitedSeconds));
            double cpuPressureSeconds = HostCapabilities.cpuPressureSeconds() - cpuPressureBeforeSeconds;
            results.add(RunChecks.unlessGaps(
                    RunChecks.load(okCount, minimum, seconds, cpuPressureSeconds),
                    statistics.coverage().gaps()));
            checkMinorityFaults(firstMembers, activeNemesis)
                    .forEach(timed -> results.add(RunChecks.unlessBusy(timed, seconds, cpuPressureSeconds)));
            results.add(checkCoverage(activeNemesis.faultRecords()));
            results.add(RunChecks.faultRequests(activeNemesis.judgedFaultCount(), activeNemesis.failedRequests()));
            harnessErrors.addAll(activeNemesis.healingErrors());
            runner.cleanUp(workloads, members);
            if (runner.failure() != null) {
                harnessErrors.add("a client stopped: " + runner.failure());
            }
            recoverAndCheck(
                    new RecoveryPhase(cluster, recorder, members, () -> isViolationFound(recorder)),
                    recorder,
                    members,
                    results);
        }
        return results;
    }

    private List<ValidatorResult> checkMinorityFaults(List<String> firstMembers, CampaignNemesis finished) {
        List<ValidatorResult> results = new ArrayList<>();
        if (workloads.contains(probe)) {
            var checks = new MinorityFaultChecks(firstMembers, finished.faultRecords(), probe.served());
            results.add(checks.availability(waitMsMax()));
            results.add(checks.leases(probe.endedLeases()));
            checks.progress(waitMsMax()).ifPresent(results::add);
        }
        if (!finished.selfHealings().isEmpty()) {
            results.add(MinorityFaultChecks.selfHealing(finished.selfHealings()));
        }
        return results;
    }

    /** The members that must become whole without a command. */
    private Set<String> selfHealingMembers() {
        return Objects.requireNonNull(nemesis).faultRecords().stream()
                .map(FaultRecord::affected)
                .filter(affected -> environment.system().promisesHealing() && FaultKinds.damagesFiles(affected.fault()))
                .flatMap(affected -> affected.targets().stream())
                .collect(Collectors.toSet());
    }

    private void recoverAndCheck(
            RecoveryPhase recovery,
            HistoryRecorder recorder,
            RecordedClient.MemberDirectory members,
            List<ValidatorResult> results)
            throws IOException {
        recovery.restartStoppedMembers(selfHealingMembers(), harnessErrors);
        long grantingCount = Objects.requireNonNull(nemesis).faultRecords().stream()
                .filter(fault -> fault.affected().fault().equals(FaultParser.KILL_DURING_GRANTS) && fault.isInjected())
                .count();
        results.addAll(new FinalChecks(recovery, recorder, members).run(workloads, grantingCount));
        serving = new RecordedClient.MemberDirectory(recovery::serving, members.endpoint());
        List<LeaseEvent> leaseEvents = FinalChecks.leaseEvents(workloads);
        if (!leaseEvents.isEmpty()) {
            Files.write(
                    directory.resolve("leases.jsonl"),
                    leaseEvents.stream().map(LeaseEvent::json).toList());
        }
    }

    /**
     * Whether the history recorded so far contains a violation. All clients have stopped, so no request of theirs is
     * missing.
     */
    private boolean isViolationFound(HistoryRecorder recorder) {
        try {
            recorder.flush();
            return !recorder.holdsPuts() && readHistory().hasViolation();
        } catch (IOException e) {
            return false; // the final check reads the file again and reports the error
        }
    }

    private HistoryCheck readHistory() throws IOException {
        try {
            return HistoryCheck.read(directory);
        } catch (MalformedHistoryException e) {
            throw new IOException("the recorded history is malformed: " + e.getMessage(), e);
        }
    }

    /** Returns the URL of the backup, if the scenario has a fault of its target. */
    private Optional<String> prepareBackup(Path clusterDirectory) throws IOException {
        if (!scenario.hasFault(BackupTargetFault.NAME)) {
            return Optional.empty();
        }
        return Optional.of(BackupTargetFault.prepare(clusterDirectory));
    }
}
