package dev.binnacle.simulation.scenario;

import dev.binnacle.raft.RaftConfig;

/**
 * Settings of a simulated cluster, valid until the faults end.
 *
 * @param members size of the cluster and settings of its members
 * @param network faults of the network
 * @param disk faults of the disks
 * @param variesFlags whether the seed gives each member flags and sizes of queues of its own
 */
public record SimulationConfig(
        MemberSettings members, NetworkSettings network, DiskSettings disk, boolean variesFlags) {
    /** Limit of members that can be added in one run. */
    public static final int JOINER_COUNT_MAX = 10;

    /** The unit of the timeouts in {@link MemberSettings}. */
    public static final int TICK_MS = 100;

    public int electionMs() {
        return members.timing().electionTicks() * TICK_MS;
    }

    /**
     * Whether network and disks are quick enough, and the members are set up as by default, so that a healthy majority
     * must serve.
     */
    public boolean promisesAvailability() {
        boolean isNetworkHealthy = network.loss() + network.slowness() == 0
                && network.isOrdered()
                && network.delayMsMax() <= NetworkSettings.HEALTHY.delayMsMax();
        boolean isDiskHealthy =
                disk.stall() + disk.requestFailure() == 0 && disk.latencyMsMax() <= DiskSettings.HEALTHY.latencyMsMax();
        boolean isAsByDefault = members.usesPreVote()
                && members.usesCheckQuorum()
                && members.timing().electionTicks() >= 5
                && members.limits().appendSizeBytesMax() > 1_000;
        return isNetworkHealthy && isDiskHealthy && isAsByDefault && members.voterCount() >= 3;
    }

    public SimulationConfig with(MemberSettings other) {
        return new SimulationConfig(other, network, disk, variesFlags);
    }

    public SimulationConfig with(NetworkSettings other) {
        return new SimulationConfig(members, other, disk, variesFlags);
    }

    public SimulationConfig with(DiskSettings other) {
        return new SimulationConfig(members, network, other, variesFlags);
    }

    /**
     * The initial number of voters and the settings of the core.
     *
     * @param timing short timeouts with a small spread cause split votes (with no spread they would never end)
     * @param limits small requests and windows split entries that would otherwise be sent together
     */
    public record MemberSettings(
            int voterCount,
            RaftConfig.Timing timing,
            RaftConfig.Limits limits,
            boolean usesPreVote,
            boolean usesCheckQuorum) {
        public MemberSettings withVoterCount(int otherCount) {
            return new MemberSettings(otherCount, timing, limits, usesPreVote, usesCheckQuorum);
        }
    }

    /**
     * Probabilities for each message, and delays in milliseconds. With {@code isOrdered}, messages of a link are not
     * reordered.
     */
    public record NetworkSettings(double loss, double doubling, double slowness, int delayMsMax, boolean isOrdered) {
        public static final NetworkSettings HEALTHY = new NetworkSettings(0, 0, 0, 10, true);
    }

    /**
     * A write takes up to {@code latencyMsMax}. With probability {@code stall} a write, or applying, takes one second
     * longer. With probability {@code requestFailure} entries or a chunk of a snapshot are not read, a chunk is not
     * stored, or a snapshot is not restored.
     */
    public record DiskSettings(int latencyMsMax, double stall, double requestFailure) {
        public static final DiskSettings HEALTHY = new DiskSettings(5, 0, 0);
    }
}
