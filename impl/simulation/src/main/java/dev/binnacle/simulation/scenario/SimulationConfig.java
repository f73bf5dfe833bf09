package dev.binnacle.simulation.scenario;

import dev.binnacle.raft.RaftConfig;

/**
 * Settings of a simulated cluster, valid until the faults end.
 *
 * @param members size of the cluster and settings of its members
 * @param network faults of the network
 * @param disk faults of the disks
 * @param variesFlags whether the seed gives each member flags and sizes of queues of its own. In a physical run,
 *     whether the members keep so few entries that a member that was down needs a snapshot
 * @param isPhysical whether the members have default flags, and run the shipped transport on simulated sockets. Actions
 *     then set the speeds, and of the first three settings only the number of voters counts
 * @param hasTinySizes whether the pages, buffers and batches of the store, the log and the backup are tiny
 */
public record SimulationConfig(
        MemberSettings members,
        NetworkSettings network,
        DiskSettings disk,
        boolean variesFlags,
        boolean isPhysical,
        ClusterAge age,
        boolean hasTinySizes) {
    /** Limit of members that can be added in one run. */
    public static final int JOINER_COUNT_MAX = 10;

    /** The unit of the timeouts in {@link MemberSettings}. */
    public static final int TICK_MS = 100;

    /** A new cluster whose network loses, repeats and reorders single messages. */
    public SimulationConfig(MemberSettings members, NetworkSettings network, DiskSettings disk, boolean variesFlags) {
        this(members, network, disk, variesFlags, false, ClusterAge.NEW, false);
    }

    public static SimulationConfig physical(int voterCount, boolean variesFlags) {
        var defaults =
                new MemberSettings(voterCount, new RaftConfig.Timing(1, 10, 5), RaftConfig.Limits.DEFAULT, true, true);
        return new SimulationConfig(
                defaults, NetworkSettings.HEALTHY, DiskSettings.HEALTHY, variesFlags, true, ClusterAge.NEW, false);
    }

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
        return new SimulationConfig(other, network, disk, variesFlags, isPhysical, age, hasTinySizes);
    }

    public SimulationConfig with(NetworkSettings other) {
        return isPhysical ? this : new SimulationConfig(members, other, disk, variesFlags, false, age, hasTinySizes);
    }

    public SimulationConfig with(DiskSettings other) {
        return isPhysical ? this : new SimulationConfig(members, network, other, variesFlags, false, age, hasTinySizes);
    }

    public SimulationConfig with(ClusterAge other) {
        return new SimulationConfig(members, network, disk, variesFlags, isPhysical, other, hasTinySizes);
    }

    public SimulationConfig withTinySizes() {
        return new SimulationConfig(members, network, disk, variesFlags, isPhysical, age, true);
    }

    public SimulationConfig withEqualFlags() {
        return new SimulationConfig(members, network, disk, false, isPhysical, age, hasTinySizes);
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
        /** The messages of a run grow with the square of this number. */
        static final int VOTER_COUNT_MAX = 1_000;

        public MemberSettings {
            if (voterCount > VOTER_COUNT_MAX) {
                throw new IllegalArgumentException(
                        "voters=" + voterCount + " exceeds the limit of " + VOTER_COUNT_MAX + " voters");
            }
        }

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
