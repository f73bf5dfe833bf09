package dev.binnacle.simulation;

import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run.
 *
 * @param hash equal for equal runs
 * @param endMs virtual time at the end, or at the violation
 * @param skipped what did not take place
 * @param violation null if every property held
 */
public record SimulationResult(
        SimulationScenario scenario,
        Statistics statistics,
        long hash,
        long endMs,
        List<Timeline.Skip> skipped,
        @Nullable Throwable violation) {

    /**
     * Counts of what happened in the run.
     *
     * @param judgedProperties those of the promise of progress that had something to judge
     */
    public record Statistics(
            long eventCount, long chosenCount, int electionCount, long servedReadCount, Set<String> judgedProperties) {}

    public boolean isOk() {
        return violation == null;
    }

    /**
     * The name of the violated property in the specification, or the type of another exception; empty if every property
     * held.
     */
    public String violatedProperty() {
        return violation == null ? "" : InvariantViolation.propertyOf(violation);
    }

    /** One line with the result and the figures that identify the run. */
    public String summary() {
        String verdict = violation == null ? "holds" : InvariantViolation.describe(violation);
        long skippedCount = skipped.stream()
                .filter(skip -> skip.cause() != Timeline.Skip.Cause.NO_ENDING)
                .count();
        return "seed " + scenario.seed() + ": " + verdict + " (" + statistics.eventCount() + " events, "
                + statistics.chosenCount() + " entries chosen, " + statistics.electionCount() + " elections, hash "
                + Long.toHexString(hash) + ")"
                + (skippedCount == 0 || !isOk() ? "" : ", but skipped " + skippedCount + " of its actions");
    }

    /** The command that replays the run. */
    public String replayCommand() {
        return "replay: ./binnacle simulate --seed " + scenario.seed();
    }
}
