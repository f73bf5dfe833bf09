package dev.binnacle.faults.checks;

import dev.binnacle.faults.nemesis.FaultRecord;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Checks of the run itself: enough load, all planned faults, recovery, and no failures in the members' logs. */
public final class RunChecks {
    private static final Pattern FAILURE_PATTERN = Pattern.compile(
            "^panic:|goroutine \\d+ \\[running\\]|\\bFATAL\\b|AssertionError|Exception in thread|OutOfMemoryError"
                    + "|A fatal error has been detected|invariant (?:is )?broken");
    private static final Pattern OWN_REMOVAL_PATTERN =
            Pattern.compile("(this member was|the member has been permanently) removed from the cluster");

    /** Three members and their clients alone cause less pressure on two processors. */
    private static final long CPU_PRESSURE_PERCENT_HIGH = 80;

    /** Faults after which a member may end with a panic. */
    private static final Set<String> DISK_FAULTS =
            Set.of("fill-disk", "fail-disk", "power-cut", "flip-bit", "freeze-disk", "slow-disk");

    private RunChecks() {}

    /**
     * @param minimum the number of successful requests that a conclusive run needs
     * @param cpuPressureSeconds the time during which a process waited for a processor
     */
    public static ValidatorResult load(long okCount, long minimum, double seconds, double cpuPressureSeconds) {
        long cpuPressurePercent = Math.round(100 * cpuPressureSeconds / Math.max(0.001, seconds));
        String summary = okCount + " requests succeeded, " + Math.round(okCount / Math.max(0.001, seconds))
                + " per second; the minimum is " + minimum + ". "
                + (cpuPressurePercent >= CPU_PRESSURE_PERCENT_HIGH ? "The machine was busy: p" : "P")
                + "rocesses waited for a processor "
                + cpuPressurePercent + " % of the time.";
        return ValidatorResult.of("load", okCount >= minimum ? RunVerdict.VALID : RunVerdict.UNKNOWN, summary, okCount);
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
        return ValidatorResult.of("fault-coverage", verdict, summary, plannedCount)
                .withEvidence(evidence);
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

    /** Searches the members' logs for failures that indicate a bug. */
    public static ValidatorResult logs(Path logs, List<FaultRecord> faultRecords) throws IOException {
        boolean hasDiskFault = faultRecords.stream()
                .anyMatch(each -> each.isInjected()
                        && DISK_FAULTS.contains(each.affected().fault()));
        Map<String, String> failureLines = new TreeMap<>();
        int files = 0;
        try (var all = Files.list(logs)) {
            for (Path log : all.filter(each -> each.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                files++;
                for (String line : new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                        .lines()
                        .toList()) {
                    if (FAILURE_PATTERN.matcher(line).find()) {
                        failureLines.putIfAbsent(
                                log.getFileName().toString(), line.length() > 300 ? line.substring(0, 300) : line);
                    }
                }
            }
        }
        if (failureLines.isEmpty()) {
            return ValidatorResult.of("logs", RunVerdict.VALID, "No log contains a failure.", files);
        }
        List<Evidence> evidence = new ArrayList<>();
        failureLines.forEach((log, line) -> evidence.add(Evidence.of(log + ": " + line)));
        String summary = "Logs with failures: " + new TreeSet<>(failureLines.keySet());
        ValidatorResult result = hasDiskFault
                ? ValidatorResult.of(
                        "logs", RunVerdict.NOT_APPLICABLE, summary + "; allowed after a disk fault.", files)
                : ValidatorResult.of("logs", RunVerdict.INVALID, summary, files);
        return result.withEvidence(evidence);
    }

    /**
     * Checks that a member ends by itself only after a fault of its own disk, or after its removal.
     *
     * @param logsOfEnded the log of each member that ended without a signal from the harness
     */
    public static ValidatorResult exits(int memberCount, Map<String, Path> logsOfEnded, List<FaultRecord> faultRecords)
            throws IOException {
        List<String> violations = new ArrayList<>();
        for (Map.Entry<String, Path> ended : logsOfEnded.entrySet()) {
            boolean hasDiskFault = faultRecords.stream()
                    .map(FaultRecord::affected)
                    .anyMatch(each ->
                            DISK_FAULTS.contains(each.fault()) && each.targets().contains(ended.getKey()));
            String log = new String(Files.readAllBytes(ended.getValue()), StandardCharsets.UTF_8);
            if (!hasDiskFault && !OWN_REMOVAL_PATTERN.matcher(log).find()) {
                violations.add(ended.getKey() + " ended by itself; see "
                        + ended.getValue().getFileName() + ".");
            }
        }
        return ValidatorResult.ofViolations(
                "exits", "No member ended that could have continued.", memberCount, violations);
    }

    /** @param failures backups and writes of the faults themselves that failed while no other fault was active */
    public static ValidatorResult faultRequests(int faultCount, List<String> failures) {
        return ValidatorResult.ofViolations(
                "fault-requests", "No backup or write failed that had to succeed.", faultCount, failures);
    }

    /** The violations that a workload found itself. */
    public static ValidatorResult workloadViolations(String name, long checked, List<String> violations) {
        return ValidatorResult.ofViolations(name, "No violations observed.", checked, violations);
    }

    /** UNKNOWN if the harness failed. */
    public static ValidatorResult harness(List<String> errors) {
        return errors.isEmpty()
                ? ValidatorResult.of("harness", RunVerdict.VALID, "The harness completed all steps.", 1)
                : ValidatorResult.of("harness", RunVerdict.UNKNOWN, errors.get(0), 1)
                        .withEvidence(errors.stream().map(Evidence::of).toList());
    }
}
