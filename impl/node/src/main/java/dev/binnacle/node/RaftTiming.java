package dev.binnacle.node;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.node.leadership.FirstElection;
import dev.binnacle.raft.RaftConfig;
import java.util.concurrent.TimeUnit;

/** The timeouts of the flags in ticks of the core. */
record RaftTiming(MemberConfig.TimingSettings flags) {
    private static final int TICKS_PER_HEARTBEAT = 2;

    long tickNs() {
        return TimeUnit.MILLISECONDS.toNanos(flags.heartbeatMs()) / TICKS_PER_HEARTBEAT;
    }

    int electionTicks() {
        return Math.max(TICKS_PER_HEARTBEAT + 1, (int) (TimeUnit.MILLISECONDS.toNanos(flags.electionMs()) / tickNs()));
    }

    RaftConfig.Timing ofCore() {
        return new RaftConfig.Timing(TICKS_PER_HEARTBEAT, electionTicks(), Math.max(1, electionTicks() / 2));
    }

    FirstElection.TickCounts ofFirstElection() {
        boolean advances = flags.elections().advancesFirst();
        return new FirstElection.TickCounts(
                2 * electionTicks(), advances ? electionTicks() - 2 * TICKS_PER_HEARTBEAT : 0);
    }
}
