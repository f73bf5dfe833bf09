package dev.binnacle.faults.checks;

import dev.binnacle.faults.cluster.MemberBuilds;
import dev.binnacle.faults.recording.RequestCoverage;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks of the run itself: enough load, all planned faults, and recovery after them. */
public final class RunChecks {
    /** Three members and their clients alone cause less pressure on two processors. */
    private static final long CPU_PRESSURE_PERCENT_HIGH = 80;

    /** Follows the sentence about a missed time limit that is UNKNOWN for this reason. */
    public static final String BUSY = "The machine was busy, so this may be no fault of the members.";

    public static final String REMEDY_OF_LEFT_OUT =
            "Make that possible, or take it out of the scenario; binnacle campaign doctor lists what this machine supports.";

    private RunChecks() {}

    /**
     * @param minimum the number of successful requests that a conclusive run needs
     * @param cpuPressureSeconds the time during which a process waited for a processor
     */
    public static ValidatorResult load(long okCount, long minimum, double seconds, double cpuPressureSeconds) {
        String summary = (okCount >= minimum ? "Enough" : "Too few") + " requests succeeded for a conclusive run: "
                + okCount + " before the final reads (" + Math.round(okCount / Math.max(0.001, seconds))
                + " per second), where " + minimum + " in all are needed. "
                + (isBusy(seconds, cpuPressureSeconds) ? "The machine was busy. " : "")
                + "Processes waited for a processor " + percentOf(seconds, cpuPressureSeconds) + " % of the time.";
        return ValidatorResult.of("load", okCount >= minimum ? RunVerdict.VALID : RunVerdict.UNKNOWN, summary, okCount);
    }

    /** However many requests succeeded, the load is UNKNOWN if it has {@link RequestCoverage#gaps}. */
    public static ValidatorResult unlessGaps(ValidatorResult load, List<String> gaps) {
        return gaps.isEmpty()
                ? load
                : new ValidatorResult(
                        load.name(),
                        RunVerdict.UNKNOWN,
                        gaps.get(0),
                        load.checked(),
                        null,
                        gaps.stream().map(Evidence::of).toList());
    }

    /** A store without values, or a watch without events, contradicts nothing and so proves nothing. */
    public static ValidatorResult requireEvidence(ValidatorResult result, RequestCoverage coverage) {
        return switch (result.name()) {
            case "linearizability", "replica-agreement" ->
                result.unlessNothingJudged(
                        coverage.writeCount(), "No workload wrote a value, so there is nothing to judge.");
            case "watch" ->
                coverage.eventCount() == 0 && result.verdict() != RunVerdict.INVALID
                        ? ValidatorResult.of("watch", RunVerdict.UNKNOWN, "No watch received an event.", 0)
                        : result;
            default -> result;
        };
    }

    /** A limit on time says nothing about members that had to wait for a processor: its violation is then UNKNOWN. */
    public static ValidatorResult unlessBusy(ValidatorResult timed, double seconds, double cpuPressureSeconds) {
        return isBusy(seconds, cpuPressureSeconds) ? excused(timed, BUSY) : timed;
    }

    /** Turns INVALID into UNKNOWN, because the reason may explain the violation. */
    public static ValidatorResult excused(ValidatorResult result, String reason) {
        return result.verdict() != RunVerdict.INVALID
                ? result
                : ValidatorResult.of(result.name(), RunVerdict.UNKNOWN, result.summary() + " " + reason, 1)
                        .withEvidence(
                                result.details().stream().map(Evidence::of).toList());
    }

    private static boolean isBusy(double seconds, double cpuPressureSeconds) {
        return percentOf(seconds, cpuPressureSeconds) >= CPU_PRESSURE_PERCENT_HIGH;
    }

    private static long percentOf(double seconds, double partSeconds) {
        return Math.round(100 * partSeconds / Math.max(0.001, seconds));
    }

    /** Checks that every planned fault was injected and healed, both verified, or was skipped with a reason. */
    public static ValidatorResult coverage(List<FaultRecord> faultRecords, int plannedCount) {
        long injectedCount =
                faultRecords.stream().filter(FaultRecord::isInjected).count();
        List<Evidence> evidence = new ArrayList<>();
        boolean isVerified = true;
        for (FaultRecord faultRecord : faultRecords) {
            if (!faultRecord.isInjected()) {
                evidence.add(new Evidence(
                        "skipped: " + faultRecord.scheduled() + ": " + faultRecord.skipReason(),
                        faultRecord.injectedNs(),
                        null));
            } else if (!faultRecord.isVerified()) {
                isVerified = false;
                evidence.add(new Evidence(
                        "not verified: " + faultRecord.scheduled() + ": " + faultRecord.verifications(),
                        faultRecord.injectedNs(),
                        null));
            }
        }
        if (plannedCount == 0) {
            return ValidatorResult.of("fault-coverage", RunVerdict.NOT_APPLICABLE, "The scenario has no faults.", 0);
        }
        boolean isComplete = faultRecords.size() >= plannedCount;
        RunVerdict verdict = isVerified && isComplete && injectedCount > 0 ? RunVerdict.VALID : RunVerdict.UNKNOWN;
        String summary = injectedCount + " of " + plannedCount + " faults were injected"
                + (isVerified ? ", and their injection and healing were verified" : "")
                + (isComplete ? "." : "; the run ended before the others.");
        return ValidatorResult.of("fault-coverage", verdict, summary, injectedCount)
                .withEvidence(evidence);
    }

    /**
     * The coverage is UNKNOWN if a fault that the user has asked for was left out. One that the seed has drawn again
     * and again needs only one injection, because a draw may fall into a time at which its target is down.
     *
     * @param fixed the faults that the user has given a time, of which none may be skipped
     */
    public static ValidatorResult unlessLeftOut(
            ValidatorResult coverage, List<FaultRecord> requested, List<ScheduledFault> fixed) {
        Map<String, String> reasons = new TreeMap<>();
        requested.forEach(fault -> reasons.merge(
                String.join(" ", fault.scheduled().words()),
                fault.skipReason(),
                (first, later) -> later.isEmpty() ? later : first));
        Set<ScheduledFault> required = Set.copyOf(fixed);
        requested.stream()
                .filter(fault -> !fault.isInjected() && required.contains(fault.scheduled()))
                .filter(fault ->
                        "".equals(reasons.get(String.join(" ", fault.scheduled().words()))))
                .forEach(fault -> reasons.put(fault.scheduled().toString(), fault.skipReason()));
        List<String> leftOut = reasons.entrySet().stream()
                .filter(fault -> !fault.getValue().isEmpty())
                .map(fault -> "'" + fault.getKey() + "' (" + fault.getValue() + ")")
                .toList();
        if (leftOut.isEmpty()) {
            return coverage;
        }
        String summary = "The run has left out " + String.join(", ", leftOut) + ". " + REMEDY_OF_LEFT_OUT;
        return new ValidatorResult(
                coverage.name(), RunVerdict.UNKNOWN, summary, coverage.checked(), null, coverage.evidence());
    }

    /**
     * @param recoveryMs from the end of the last fault until every member served requests; -1 if one did not
     * @param recoveryMsMax the limit
     * @param notServing the members that did not serve requests, with their last error
     */
    public static ValidatorResult availability(long recoveryMs, long recoveryMsMax, Map<String, String> notServing) {
        List<Evidence> evidence = new ArrayList<>();
        notServing.forEach((member, error) -> evidence.add(Evidence.of(member + ": " + error)));
        return recoveryMs < 0
                ? ValidatorResult.of(
                                "availability",
                                RunVerdict.INVALID,
                                "After all faults were healed, some members did not serve requests within "
                                        + recoveryMsMax + " ms: " + notServing.keySet(),
                                1)
                        .withEvidence(evidence)
                : ValidatorResult.of(
                        "availability",
                        RunVerdict.VALID,
                        "After all faults were healed, every member served requests within " + recoveryMs + " ms.",
                        1);
    }

    /** The result if the recovery phase ended early because the history already contained a violation. */
    public static ValidatorResult availabilityUnknown(Set<String> notServing) {
        String summary = notServing + " did not serve requests yet when the recovery phase ended early"
                + " because of a violation in the history.";
        return ValidatorResult.of("availability", RunVerdict.UNKNOWN, summary, 1);
    }

    /** @param failures backups and writes of the faults themselves that failed while no other fault was active */
    public static ValidatorResult faultRequests(int faultCount, List<String> failures) {
        if (faultCount == 0) {
            return ValidatorResult.of(
                    "fault-requests", RunVerdict.NOT_APPLICABLE, "No fault sent requests that had to succeed.", 0);
        }
        return ValidatorResult.ofViolations(
                "fault-requests", "No backup or write failed that had to succeed.", faultCount, failures);
    }

    /** The violations that a workload found itself. */
    public static ValidatorResult workloadViolations(String name, long checked, List<String> violations) {
        if (checked == 0 && violations.isEmpty()) {
            return ValidatorResult.of(name, RunVerdict.UNKNOWN, "The workload did not get as far as a check.", 0);
        }
        return ValidatorResult.ofViolations(name, "No violations observed.", checked, violations);
    }

    /** A run with two builds is conclusive only if each has led a member of the other. */
    public static ValidatorResult builds(Set<MemberBuilds.BuildAge> leaders) {
        List<String> idle = Stream.of(MemberBuilds.BuildAge.values())
                .filter(build -> !leaders.contains(build))
                .map(build -> build.name().toLowerCase(Locale.ROOT))
                .toList();
        return idle.isEmpty()
                ? ValidatorResult.of(
                        "builds", RunVerdict.VALID, "Each build has led a member of the other.", leaders.size())
                : ValidatorResult.of(
                        "builds",
                        RunVerdict.UNKNOWN,
                        "No member of the " + String.join(" or the ", idle)
                                + " build has led a member of the other build.",
                        leaders.size());
    }

    /** UNKNOWN if the harness failed. */
    public static ValidatorResult harness(List<String> errors) {
        return errors.isEmpty()
                ? ValidatorResult.of("harness", RunVerdict.VALID, "The harness completed all steps.", 1)
                : ValidatorResult.of("harness", RunVerdict.UNKNOWN, errors.get(0), 1)
                        .withEvidence(errors.stream().map(Evidence::of).toList());
    }
}
