package dev.binnacle.faults.neighbour;

import dev.binnacle.reports.run.ValidatorResult;
import java.util.List;
import java.util.Set;

/**
 * How a store has served a neighbour itself.
 *
 * @param refusals the reasons that it was given
 * @param isComplete whether all its steps have ended in time, and all members still ran then
 */
public record NeighbourOutcome(NeighbourKind kind, int connectionCount, Set<String> refusals, boolean isComplete) {
    /** A member accepts one connection for each 48 KiB of its heap, which is at least this for a MiB of memory. */
    private static final double CONNECTIONS_PER_MIB = 7.5;

    /**
     * What the previous release has served to its end, this build must serve too. The one exception are connections
     * beyond the limit, for which that release did not count all memory.
     *
     * @param memoryMib 0 for no limit
     */
    public static ValidatorResult compare(
            List<NeighbourOutcome> previous, List<NeighbourOutcome> current, int memoryMib) {
        List<NeighbourOutcome> owed = current.stream()
                .filter(now -> memoryMib == 0 || now.connectionCount <= CONNECTIONS_PER_MIB * memoryMib)
                .filter(now -> previous.stream().anyMatch(before -> before.kind == now.kind && before.isServed()))
                .toList();
        List<String> violations = owed.stream()
                .filter(now -> !now.refusals.isEmpty())
                .map(now -> "Only this build has refused " + now.kind.workload() + ": " + now.refusals + ".")
                .toList();
        List<String> late = owed.stream()
                .filter(now -> !now.isComplete)
                .map(now -> now.kind.workload())
                .toList();
        String summary = "The previous release has served " + owed.size() + " of " + current.size()
                + " shapes to their end, and so has this build.";
        return ValidatorResult.ofViolations("previous-release", summary, owed.size(), violations)
                .unlessNothingJudged(
                        late.isEmpty() ? 1 : 0,
                        "Only the previous release has served " + late + " in time; raise --duration.");
    }

    private boolean isServed() {
        return isComplete && refusals.isEmpty();
    }
}
