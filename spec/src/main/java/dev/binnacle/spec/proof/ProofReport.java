package dev.binnacle.spec.proof;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The results of all checks of a model.
 *
 * @param trivialCount number of checks without a question to the solver, because the action changes nothing that the
 *     conjunct names
 * @param runProblems what the model should allow and does not; with these, proved checks may mean nothing
 */
public record ProofReport(List<ProofCheck> checks, int trivialCount, List<String> runProblems, long durationMs) {
    public ProofReport {
        checks = List.copyOf(checks);
        runProblems = List.copyOf(runProblems);
    }

    public boolean isProved() {
        return runProblems.isEmpty() && !checks.isEmpty() && checks.stream().allMatch(ProofCheck::isProved);
    }

    /** The checks that failed, with counterexamples. */
    public List<String> failures() {
        return Stream.concat(
                        checks.stream().filter(check -> !check.isProved()).map(ProofCheck::toString),
                        runProblems.stream().map(problem -> "VACUOUS OR WRONG: " + problem))
                .toList();
    }

    /** The number of checks for which the known premises did not suffice. They take longer. */
    public long newPremisesCount() {
        return checks.stream().filter(check -> !check.hadKnownPremises()).count();
    }

    public String summary() {
        long proved = checks.stream().filter(ProofCheck::isProved).count();
        return String.format(
                Locale.ROOT,
                "%s: %d of %d checks proved, %d more need no solver, %s, %.1f s",
                isProved() ? "PROVED" : "FAILED",
                proved,
                checks.size(),
                trivialCount,
                runProblems.isEmpty() ? "every action occurs in a run" : "but the model does not allow its runs",
                durationMs / 1000.0);
    }
}
