package dev.binnacle.faults;

import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.util.List;

/**
 * A scenario with a verdict that is the same for every correct store: a known issue of a client or of a setting, or the
 * same scenario without the issue. It shows that the checks find what they must find.
 *
 * @param name of the scenario
 * @param expectedFailures validators, one of which must return INVALID; empty if the run must be VALID
 */
record KnownIssue(String name, List<String> expectedFailures) {
    static final List<KnownIssue> ALL = List.of(
            new KnownIssue("lock-without-fencing", List.of("lock-unfenced")),
            new KnownIssue("lock-with-fencing", List.of()),
            new KnownIssue("serializable-as-linearizable", List.of("linearizability")),
            new KnownIssue("serializable-reads", List.of()),
            new KnownIssue("power-cut-without-fsync", List.of("linearizability", "replica-agreement", "availability")),
            new KnownIssue("power-cut", List.of()),
            new KnownIssue("watch-from-tombstone", List.of()),
            new KnownIssue("future-range", List.of()));

    KnownIssue {
        expectedFailures = List.copyOf(expectedFailures);
    }

    PlannedRun plannedRun(long seed) throws IOException {
        return PlannedRun.bundled("known-issues", name, seed);
    }

    /** Returns {@code VALID}, or {@code INVALID} with the validators that may report it. */
    String expectedVerdict() {
        return !expectedFailures.isEmpty()
                ? RunVerdict.INVALID + " by " + String.join(" or ", expectedFailures)
                : RunVerdict.VALID.toString();
    }

    /**
     * Compares the result of a run with the expected one.
     *
     * @return VALID if they agree; UNKNOWN if the run is inconclusive; otherwise INVALID, also if another validator
     *     than the expected ones failed
     */
    RunVerdict compareWithExpected(List<ValidatorResult> results) {
        RunVerdict verdict =
                RunVerdict.worst(results.stream().map(ValidatorResult::verdict).toList());
        boolean isFound = results.stream()
                .anyMatch(each -> each.verdict() == RunVerdict.INVALID && expectedFailures.contains(each.name()));
        boolean isAsExpected = expectedFailures.isEmpty() ? verdict == RunVerdict.VALID : isFound;
        if (isAsExpected) {
            return RunVerdict.VALID;
        }
        return verdict == RunVerdict.UNKNOWN ? RunVerdict.UNKNOWN : RunVerdict.INVALID;
    }
}
