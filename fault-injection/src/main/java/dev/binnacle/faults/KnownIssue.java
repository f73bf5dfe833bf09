package dev.binnacle.faults;

import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A scenario with a known verdict: a known issue of a client or of a system, or the same scenario without the issue. It
 * shows that the checks find what they must find.
 *
 * @param name of the scenario
 * @param memberFlags additional flags for every member
 * @param expectedFailures validators, one of which must return INVALID for an affected system
 * @param affected the systems that have the issue
 */
record KnownIssue(String name, List<String> memberFlags, List<String> expectedFailures, AffectedSystems affected) {
    private static final Pattern ETCD_3_4 = Pattern.compile("3\\.4\\.(\\d+)");

    /** The systems that have an issue. */
    enum AffectedSystems {
        NO_SYSTEM,
        EVERY_SYSTEM,
        /** A compaction removes a deletion at its own revision. */
        ETCD_BEFORE_3_4_33,
        /** Issue 18667 of etcd: half of a transaction is applied. */
        ETCD_BEFORE_3_4_34;

        boolean includes(SystemUnderTest system) {
            return switch (this) {
                case NO_SYSTEM -> false;
                case EVERY_SYSTEM -> true;
                case ETCD_BEFORE_3_4_33 -> isEtcd34Before(system, 33);
                case ETCD_BEFORE_3_4_34 -> isEtcd34Before(system, 34);
            };
        }

        private static boolean isEtcd34Before(SystemUnderTest system, int patch) {
            Matcher versionMatcher = ETCD_3_4.matcher(system.version());
            return isEtcd(system) && versionMatcher.matches() && Integer.parseInt(versionMatcher.group(1)) < patch;
        }

        private static boolean isEtcd(SystemUnderTest system) {
            return system.name().equals("etcd");
        }
    }

    static final List<KnownIssue> ALL = List.of(
            new KnownIssue("lock-without-fencing", List.of(), List.of("lock-unfenced"), AffectedSystems.EVERY_SYSTEM),
            new KnownIssue("lock-with-fencing", List.of(), List.of(), AffectedSystems.NO_SYSTEM),
            new KnownIssue(
                    "serializable-as-linearizable",
                    List.of(),
                    List.of("linearizability"),
                    AffectedSystems.EVERY_SYSTEM),
            new KnownIssue("serializable-reads", List.of(), List.of(), AffectedSystems.NO_SYSTEM),
            new KnownIssue(
                    "power-cut-without-fsync",
                    List.of("--unsafe-no-fsync"),
                    List.of("linearizability", "replica-agreement", "availability"),
                    AffectedSystems.EVERY_SYSTEM),
            new KnownIssue("power-cut", List.of(), List.of(), AffectedSystems.NO_SYSTEM),
            new KnownIssue("watch-from-tombstone", List.of(), List.of("watch"), AffectedSystems.ETCD_BEFORE_3_4_33),
            new KnownIssue(
                    "future-range",
                    List.of(),
                    List.of("linearizability", "replica-agreement"),
                    AffectedSystems.ETCD_BEFORE_3_4_34));

    KnownIssue {
        memberFlags = List.copyOf(memberFlags);
        expectedFailures = List.copyOf(expectedFailures);
    }

    PlannedRun plannedRun(long seed) throws IOException {
        return PlannedRun.bundled("known-issues", name, seed);
    }

    /** Returns {@code VALID}, or {@code INVALID} with the validators that may report it. */
    String expectedVerdict(SystemUnderTest system) {
        return affected.includes(system)
                ? RunVerdict.INVALID + " by " + String.join(" or ", expectedFailures)
                : RunVerdict.VALID.toString();
    }

    /**
     * Compares the result of a run with the expected one.
     *
     * @return VALID if they agree; UNKNOWN if the run is inconclusive; otherwise INVALID, also if another validator
     *     than the expected ones failed
     */
    RunVerdict compareWithExpected(SystemUnderTest system, List<ValidatorResult> results) {
        RunVerdict verdict =
                RunVerdict.worst(results.stream().map(ValidatorResult::verdict).toList());
        boolean isFound = results.stream()
                .anyMatch(each -> each.verdict() == RunVerdict.INVALID && expectedFailures.contains(each.name()));
        boolean isAsExpected = affected.includes(system) ? isFound : verdict == RunVerdict.VALID;
        if (isAsExpected) {
            return RunVerdict.VALID;
        }
        return verdict == RunVerdict.UNKNOWN ? RunVerdict.UNKNOWN : RunVerdict.INVALID;
    }
}
