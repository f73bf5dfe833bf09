package dev.binnacle.simulation.scenario;

import dev.binnacle.raft.RaftConfig;
import java.util.List;

/**
 * Chooses the kinds of faults of one run and their frequency (swarm testing). Every seed has its own combination,
 * because some bugs do not appear when all faults are active.
 */
public final class SwarmSampler {
    static final long UNLIMITED_BYTES = 1L << 40;

    private SwarmSampler() {}

    /**
     * Mean milliseconds between actions of each kind; 0 for never.
     *
     * @param singleFaultMs faults of any kind, one after the other, each on one member
     */
    public record ActionIntervals(
            FaultIntervals faults, int singleFaultMs, OperatorIntervals operators, ClientWorkload clients) {}

    public record FaultIntervals(int crashMs, int partitionMs, int pauseMs, int clockMs, DiskFaultIntervals disk) {
        static final FaultIntervals NONE = new FaultIntervals(0, 0, 0, 0, DiskFaultIntervals.NONE);
    }

    public record DiskFaultIntervals(int fillMs, int hangMs, int dataLossMs) {
        static final DiskFaultIntervals NONE = new DiskFaultIntervals(0, 0, 0);
    }

    /** {@code shrinks}: most membership changes remove a member. */
    public record OperatorIntervals(int changeMs, boolean shrinks, int transferMs, int maintenanceMs) {}

    public record ClientWorkload(
            int requestMs,
            boolean usesLeases,
            boolean usesWatches,
            boolean usesCompaction,
            boolean usesLocks,
            boolean usesAuth) {}

    record Sample(SimulationConfig config, ActionIntervals intervals) {}

    static Sample sample(SimulationRandom random) {
        int choice = random.between(0, 3);
        if (choice == 0) {
            return minorityFaults(random);
        }
        var config = new SimulationConfig(members(random), network(random), disk(random), random.nextBoolean(0.7));
        return new Sample(config, choice == 1 ? frequentElections(random) : mixedFaults(random));
    }

    /**
     * A healthy cluster in which one member at a time has a fault, which the clients of the others must hardly notice.
     */
    private static Sample minorityFaults(SimulationRandom random) {
        var members = new SimulationConfig.MemberSettings(
                random.pick(List.of(3, 3, 5)), new RaftConfig.Timing(1, 5, 3), RaftConfig.Limits.DEFAULT, true, true);
        var config = new SimulationConfig(
                members,
                SimulationConfig.NetworkSettings.HEALTHY,
                SimulationConfig.DiskSettings.HEALTHY,
                random.nextBoolean(0.5));
        return new Sample(
                config,
                new ActionIntervals(
                        FaultIntervals.NONE, 4_000, new OperatorIntervals(0, false, 0, 500), clients(random)));
    }

    /**
     * Frequent elections and logs with entries of many terms, which the rare cases of Raft need, and few other faults.
     */
    private static ActionIntervals frequentElections(SimulationRandom random) {
        var faults =
                new FaultIntervals(random.between(100, 500), random.between(200, 800), 0, 0, DiskFaultIntervals.NONE);
        var operators = new OperatorIntervals(
                random.nextBoolean(0.5) ? random.between(100, 400) : 0,
                random.nextBoolean(0.5),
                random.between(0, 1) * 500,
                0);
        return new ActionIntervals(
                faults,
                0,
                operators,
                new ClientWorkload(random.pick(List.of(40, 100)), false, false, false, false, false));
    }

    private static ActionIntervals mixedFaults(SimulationRandom random) {
        boolean losesData = random.nextBoolean(0.3); // only with a fixed membership
        var faults = new FaultIntervals(
                random.nextBoolean(0.7) ? random.between(150, 2_000) : 0,
                random.nextBoolean(0.6) ? random.between(300, 3_000) : 0,
                random.nextBoolean(0.3) ? random.between(500, 3_000) : 0,
                random.nextBoolean(0.2) ? random.between(500, 5_000) : 0,
                new DiskFaultIntervals(
                        random.nextBoolean(0.2) ? random.between(500, 5_000) : 0,
                        random.nextBoolean(0.2) ? random.between(500, 5_000) : 0,
                        losesData ? random.between(200, 2_000) : 0));
        var operators = new OperatorIntervals(
                !losesData && random.nextBoolean(0.5) ? random.between(100, 1_500) : 0,
                random.nextBoolean(0.2),
                random.nextBoolean(0.4) ? random.between(200, 2_000) : 0,
                random.nextBoolean(0.6) ? random.between(100, 1_000) : 0);
        return new ActionIntervals(faults, 0, operators, clients(random));
    }

    private static ClientWorkload clients(SimulationRandom random) {
        return new ClientWorkload(
                random.pick(List.of(15, 30, 60)),
                random.nextBoolean(0.5),
                random.nextBoolean(0.5),
                random.nextBoolean(0.5),
                random.nextBoolean(0.3),
                random.nextBoolean(0.15));
    }

    private static SimulationConfig.MemberSettings members(SimulationRandom random) {
        boolean hasShortTimeouts = random.nextBoolean(0.4);
        var timing = hasShortTimeouts
                ? new RaftConfig.Timing(1, random.between(2, 4), random.pick(List.of(2, 2, 3)))
                : new RaftConfig.Timing(1, 10, 10);
        var limits = new RaftConfig.Limits(
                random.pick(List.of(1, 200, 800)),
                random.between(1, 4),
                random.pick(List.of(500L, UNLIMITED_BYTES)),
                random.pick(List.of(1_500, 10_000)),
                8_000,
                random.pick(List.of(0L, 1_000L, UNLIMITED_BYTES)));
        return new SimulationConfig.MemberSettings(
                random.between(1, 5), timing, limits, random.nextBoolean(0.7), random.nextBoolean(0.8));
    }

    private static SimulationConfig.NetworkSettings network(SimulationRandom random) {
        return new SimulationConfig.NetworkSettings(
                random.nextBoolean(0.5) ? 0.002 * random.between(1, 100) : 0,
                random.nextBoolean(0.5) ? 0.10 : 0,
                random.nextBoolean(0.5) ? 0.02 : 0,
                random.pick(List.of(2, 10, 50, 150)),
                random.nextBoolean(0.3));
    }

    private static SimulationConfig.DiskSettings disk(SimulationRandom random) {
        return new SimulationConfig.DiskSettings(
                random.pick(List.of(0, 5, 40, 200)),
                random.nextBoolean(0.3) ? 0.01 : 0,
                random.nextBoolean(0.3) ? 0.1 * random.between(1, 5) : 0);
    }
}
