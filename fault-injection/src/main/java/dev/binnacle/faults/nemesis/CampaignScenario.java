package dev.binnacle.faults.nemesis;

import dev.binnacle.faults.neighbour.NeighbourKind;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A scenario that can be printed and run again: {@link ScenarioParser#parse} parses the result of {@link #toString}.
 *
 * @param seed for everything that is random during the run
 * @param memberCount the number of initial members
 * @param durationNs the duration of the load
 * @param stepsPerSecond of all clients together
 * @param workloads their names
 * @param faults in the order of their start
 * @param restored the target that is restored from a snapshot after all other checks; empty for no restore
 * @param goneBack the target whose disks go back in time before that restore; empty for none
 * @param memberFlags additional flags for every member
 * @param awaitsRecovery whether the schedule stands still after each fault until the members serve again
 */
public record CampaignScenario(
        long seed,
        int memberCount,
        long durationNs,
        int stepsPerSecond,
        List<String> workloads,
        List<ScheduledFault> faults,
        String restored,
        String goneBack,
        List<String> memberFlags,
        boolean awaitsRecovery) {
    /** A scenario without a restore and without additional flags. */
    public CampaignScenario(
            long seed,
            int memberCount,
            long durationNs,
            int stepsPerSecond,
            List<String> workloads,
            List<ScheduledFault> faults) {
        this(seed, memberCount, durationNs, stepsPerSecond, workloads, faults, "", "", List.of(), false);
    }

    public CampaignScenario {
        if (memberCount < 1 || memberCount > 7 || stepsPerSecond < 1 || durationNs < 1) {
            throw new IllegalArgumentException(
                    "a scenario needs 1 to 7 nodes, a positive rate and a positive duration");
        }
        workloads = List.copyOf(workloads);
        memberFlags = List.copyOf(memberFlags);
        List<ScheduledFault> sorted = new ArrayList<>(faults);
        sorted.sort(Comparator.comparingLong(ScheduledFault::atNs));
        faults = List.copyOf(sorted);
    }

    public CampaignScenario withFaults(List<ScheduledFault> newFaults) {
        return new CampaignScenario(
                seed,
                memberCount,
                durationNs,
                stepsPerSecond,
                workloads,
                newFaults,
                restored,
                goneBack,
                memberFlags,
                awaitsRecovery);
    }

    /** The kinds of generated clients among the workloads. */
    public List<NeighbourKind> neighbours() {
        return NeighbourKind.of(workloads);
    }

    /** Whether the name of some fault begins with this word. */
    public boolean hasFault(String word) {
        return faults.stream().anyMatch(fault -> fault.words().get(0).equals(word));
    }

    CampaignScenario awaitingRecovery() {
        return new CampaignScenario(
                seed,
                memberCount,
                durationNs,
                stepsPerSecond,
                workloads,
                faults,
                restored,
                goneBack,
                memberFlags,
                true);
    }

    CampaignScenario withRestored(String target) {
        return new CampaignScenario(
                seed,
                memberCount,
                durationNs,
                stepsPerSecond,
                workloads,
                faults,
                target,
                goneBack,
                memberFlags,
                awaitsRecovery);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        text.append("seed ").append(seed).append('\n');
        text.append("nodes ").append(memberCount).append('\n');
        text.append("run ").append(ScheduledFault.format(durationNs)).append('\n');
        text.append("rate ").append(stepsPerSecond).append('\n');
        if (!workloads.isEmpty()) {
            text.append("workloads ").append(String.join(" ", workloads)).append('\n');
        }
        if (!memberFlags.isEmpty()) {
            text.append("flags ").append(String.join(" ", memberFlags)).append('\n');
        }
        if (awaitsRecovery) {
            text.append("await-recovery\n");
        }
        faults.forEach(fault -> text.append(fault).append('\n'));
        if (!goneBack.isEmpty()) {
            text.append("disks-go-back ").append(goneBack).append('\n');
        }
        if (!restored.isEmpty()) {
            text.append("restore ").append(restored).append('\n');
        }
        return text.toString();
    }
}
