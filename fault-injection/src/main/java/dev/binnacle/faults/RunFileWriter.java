package dev.binnacle.faults;

import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.local.Shell;
import dev.binnacle.reports.run.Activity;
import dev.binnacle.reports.run.FaultPlan;
import dev.binnacle.reports.run.InjectedFault;
import dev.binnacle.reports.run.InjectedFault.FaultSpan;
import dev.binnacle.reports.run.InjectedFault.FaultTarget;
import dev.binnacle.reports.run.InjectedFault.FaultVerification;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.RunEnvironment;
import dev.binnacle.reports.run.RunEnvironment.CapabilityStatus;
import dev.binnacle.reports.run.RunIdentity;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunWriter;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.TimeInterval;
import dev.binnacle.reports.run.TimelineSample;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes the run directory of a campaign. */
final class RunFileWriter {
    private static final long OUTAGE_NS_MIN = 1_000_000_000L;

    /** The properties of a run that are known before it starts. */
    record RunHeader(
            String id,
            String title,
            Instant started,
            CampaignScenario scenario,
            TestEnvironment environment,
            List<String> members) {}

    /** The results of a run. */
    record RunFindings(
            long durationMs,
            List<ValidatorResult> validatorResults,
            List<FaultRecord> faultRecords,
            Map<String, String> skippedFaults) {}

    private final Path directory;
    private final RunHeader header;

    RunFileWriter(Path directory, RunHeader header) {
        this.directory = directory;
        this.header = header;
    }

    void write(RunFindings findings, OperationStatistics statistics, List<TimelineSample> leaderChanges)
            throws IOException {
        Files.writeString(directory.resolve("scenario.txt"), header.scenario().toString());
        try (RunWriter writer = RunWriter.create(directory)) {
            for (FaultRecord each : findings.faultRecords()) {
                if (each.isInjected()) {
                    writer.fault(toInjectedFault(each));
                }
            }
            for (TimelineSample sample : samples(statistics, leaderChanges)) {
                writer.sample(sample);
            }
            for (LatencyHistogram latency : statistics.latencies()) {
                writer.latency(latency);
            }
            writer.finish(new RunSummary(
                    new RunIdentity(
                            RunIdentity.RunKind.CAMPAIGN,
                            header.id(),
                            header.title(),
                            header.scenario().seed()),
                    environment(),
                    new RunSummary.RunTiming(header.started(), findings.durationMs()),
                    findings.validatorResults(),
                    activity(findings, statistics)));
        }
    }

    private List<TimelineSample> samples(OperationStatistics statistics, List<TimelineSample> leaderChanges) {
        List<TimelineSample> samples = new ArrayList<>(statistics.throughput());
        samples.addAll(leaderChanges);
        // Only until the load ends: writes that were interrupted by the end of the load count as failed, too.
        for (TimeInterval outage :
                statistics.writeOutages(OUTAGE_NS_MIN, header.scenario().durationNs())) {
            samples.add(new TimelineSample.UnavailableWindow(outage, "writes"));
        }
        return samples;
    }

    private RunEnvironment environment() {
        TestEnvironment environment = header.environment();
        TestedSystem system = new TestedSystem(
                environment.system().name(),
                environment.system().version(),
                header.members(),
                String.join(" ", environment.system().command()));
        List<CapabilityStatus> capabilities = new ArrayList<>();
        Map<Capability, String> missing = environment.missingCapabilities();
        for (Capability each : Capability.values()) {
            capabilities.add(new CapabilityStatus(
                    each.displayName(), !missing.containsKey(each), missing.getOrDefault(each, "")));
        }
        Map<String, String> machine = new LinkedHashMap<>();
        machine.put("machine", HostCapabilities.describe());
        machine.put("jdk", System.getProperty("java.vm.name") + " " + System.getProperty("java.version"));
        machine.put("kernel", System.getProperty("os.version"));
        machine.put("cores", Integer.toString(Runtime.getRuntime().availableProcessors()));
        String repeat = environment.repeatCommand() + " --scenario "
                + Shell.quote(directory.resolve("scenario.txt").toString());
        return new RunEnvironment(List.of(system), environment.backend(), capabilities, repeat, machine);
    }

    private Activity activity(RunFindings findings, OperationStatistics statistics) {
        List<Activity.WorkloadOutcomes> workloads = new ArrayList<>();
        statistics.totals().forEach((name, counts) -> workloads.add(new Activity.WorkloadOutcomes(name, counts)));
        CampaignScenario scenario = header.scenario();
        double seconds = Math.max(0.001, findings.durationMs() / 1e3);
        double okPerSecond = Math.round(10 * statistics.total().ok() / seconds) / 10.0;
        Activity.OperationRate rate = new Activity.OperationRate(
                scenario.stepsPerSecond(), okPerSecond, (double) CampaignRun.okRequestsPerSecondMin(scenario));
        return Activity.ofCampaign(workloads, scenario.neighbours().isEmpty() ? rate : null, faultPlan(findings));
    }

    private static FaultPlan faultPlan(RunFindings findings) {
        TreeSet<String> planned = new TreeSet<>();
        Map<String, String> reasons = new TreeMap<>(findings.skippedFaults());
        for (FaultRecord each : findings.faultRecords()) {
            planned.add(each.affected().fault());
            if (!each.isInjected()) {
                reasons.put(each.affected().fault(), each.skipReason());
            }
        }
        List<FaultPlan.SkippedFault> skipped = new ArrayList<>();
        reasons.forEach((fault, reason) -> skipped.add(new FaultPlan.SkippedFault(fault, reason)));
        return new FaultPlan(List.copyOf(planned), skipped, List.of());
    }

    /** Converts the record of an injected fault for the run directory. */
    private static InjectedFault toInjectedFault(FaultRecord fault) {
        FaultRecord.AffectedTargets affected = fault.affected();
        List<FaultTarget> targets = new ArrayList<>();
        for (int i = 0; i < affected.targets().size(); i++) {
            targets.add(
                    new FaultTarget(affected.targets().get(i), affected.roles().get(i)));
        }
        boolean isHealed = fault.healedNs() >= 0;
        Verification injected = fault.verifications().injected();
        Verification healed = fault.verifications().healed();
        return new InjectedFault(
                affected.fault(),
                fault.scheduled().toString(),
                targets,
                new FaultSpan(fault.injectedNs(), isHealed ? (Long) fault.healedNs() : null),
                injected == null ? new FaultVerification(false, "not checked") : convert(injected),
                isHealed && healed != null ? convert(healed) : null);
    }

    private static FaultVerification convert(Verification verification) {
        return new FaultVerification(verification.isVerified(), verification.evidence());
    }
}
