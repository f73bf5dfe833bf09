package dev.binnacle.mutation;

import dev.binnacle.mutation.worker.CheckOutcome;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Runs checks against mutants. A failure counts only if the check then passes without the mutant, so that neither the
 * load of the machine nor what an earlier mutant has left behind can detect a mutant.
 */
final class MutantTrial {
    /** A check may take so many times as long as without the mutant, and the allowance below. */
    private static final int SLOWDOWN_MAX = 10;

    /** Enough for a new JVM to load and compile its classes. */
    private static final long CPU_ALLOWANCE_MS = 15_000;

    private static final long IDLE_ALLOWANCE_MS = 10_000;

    private final CheckExecutor executor;
    private final Map<String, CheckOutcome> baseline;
    private final int triedCountMax;
    private final boolean isDeterministic;

    /**
     * @param baseline the outcome of each check with probes and without a mutant
     * @param isDeterministic false if a check can fail by chance; it must then fail twice
     */
    MutantTrial(
            CheckExecutor executor, Map<String, CheckOutcome> baseline, int triedCountMax, boolean isDeterministic) {
        this.executor = executor;
        this.baseline = baseline;
        this.triedCountMax = triedCountMax;
        this.isDeterministic = isDeterministic;
    }

    MutantFate run(int probe, Map<String, byte[]> mutated) throws IOException {
        List<String> checks = reaching(probe, mutated.keySet());
        int triedCount = 0;
        for (String check : checks.subList(0, Math.min(checks.size(), triedCountMax))) {
            triedCount++;
            CheckOutcome outcome = run(check, mutated);
            if (!outcome.hasPassed() && isConfirmed(check, mutated, outcome)) {
                return new MutantFate(triedCount, checks.size(), shortName(check) + ": " + outcome.failure());
            }
        }
        return new MutantFate(triedCount, checks.size(), "");
    }

    private boolean isConfirmed(String check, Map<String, byte[]> mutated, CheckOutcome failed) throws IOException {
        if (run(check, Map.of()).hasPassed()) {
            // The kernel may also end a JVM, for reasons of its own.
            boolean isCertain = isDeterministic && !failed.failure().equals(WorkerProcess.ENDED);
            return isCertain || !run(check, mutated).hasPassed();
        }
        executor.reset();
        return run(check, Map.of()).hasPassed() && !run(check, mutated).hasPassed();
    }

    private CheckOutcome run(String check, Map<String, byte[]> replaced) throws IOException {
        CheckOutcome usual = usual(check);
        return executor.run(
                check,
                replaced,
                SLOWDOWN_MAX * usual.cpuMs() + CPU_ALLOWANCE_MS,
                SLOWDOWN_MAX * usual.idleMs() + IDLE_ALLOWANCE_MS);
    }

    /**
     * First the tests that are named after the mutated class. Then, in turn, the check with the most hits for its cost,
     * the one that reaches the fewest other mutants, and the next one in the order of the suite, for variety.
     */
    private List<String> reaching(int probe, Set<String> classNames) {
        List<String> inOrder = baseline.keySet().stream()
                .filter(check -> usual(check).hasPassed() && usual(check).hits().containsKey(probe))
                .toList();
        List<String> byHits = inOrder.stream()
                .sorted(Comparator.comparingDouble(check -> {
                    CheckOutcome usual = usual(check);
                    return (usual.cpuMs() + usual.idleMs() + 50.0)
                            / Math.sqrt(usual.hits().getOrDefault(probe, 0L));
                }))
                .toList();
        List<String> narrowestFirst = inOrder.stream()
                .sorted(Comparator.comparingInt(check -> usual(check).hits().size()))
                .toList();
        Set<String> checks = new LinkedHashSet<>();
        for (String className : classNames) {
            String simpleName = className.replaceAll(".*[./]|\\$.*", "");
            byHits.stream()
                    .filter(check -> shortName(check).startsWith(simpleName))
                    .forEach(checks::add);
        }
        for (int i = 0; i < inOrder.size(); i++) {
            checks.add(byHits.get(i));
            checks.add(narrowestFirst.get(i));
            checks.add(inOrder.get(i));
        }
        return List.copyOf(checks);
    }

    private CheckOutcome usual(String check) {
        return Objects.requireNonNull(baseline.get(check));
    }

    /** Of the unique id of a test, the class and the method. */
    static String shortName(String check) {
        return check.replaceAll(".*\\[class:[\\w.]*\\.(\\w+)].*\\[[\\w-]+:(\\w+)\\(.*", "$1.$2");
    }
}
