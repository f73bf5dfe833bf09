package dev.binnacle.replication.consensus;

import dev.binnacle.raft.RaftConfig;
import dev.binnacle.replication.config.ReplicaConfig;
import java.util.concurrent.TimeUnit;

/** The timeouts of the flags in ticks of the core. */
public record RaftTiming(ReplicaConfig.Timing flags) {
    private static final int TICKS_PER_HEARTBEAT = 2;

    public long tickNs() {
        return TimeUnit.MILLISECONDS.toNanos(flags.heartbeatMs()) / TICKS_PER_HEARTBEAT;
    }

    public int electionTicks() {
        return Math.max(TICKS_PER_HEARTBEAT + 1, (int) (TimeUnit.MILLISECONDS.toNanos(flags.electionMs()) / tickNs()));
    }

    public RaftConfig.Timing ofCore() {
        return new RaftConfig.Timing(TICKS_PER_HEARTBEAT, electionTicks(), Math.max(1, electionTicks() / 2));
    }

    /** The ticks of the first election timeout that a member of a cluster passes at once. */
    public int advancedTicks() {
        return flags.advancesFirstElection() ? electionTicks() - 2 * TICKS_PER_HEARTBEAT : 0;
    }
}
