package dev.binnacle.node.consensus.agent;

import dev.binnacle.node.runtime.Clock;

/** Turns the time of a clock into ticks of the core. Consensus thread only. */
final class TickTimer {
    private final Clock clock;
    private final long tickNs;
    private long nextTickNs;

    TickTimer(Clock clock, long tickNs) {
        this.clock = clock;
        this.tickNs = tickNs;
        this.nextTickNs = clock.nowNs() + tickNs;
    }

    long nowNs() {
        return clock.nowNs();
    }

    /** Ticks missed in a pause are not repeated: many at once would look like a leader that sends nothing. */
    boolean takeTick(long nowNs) {
        if (remainingNs(nowNs) > 0) {
            return false;
        }
        nextTickNs = Math.max(nextTickNs + tickNs, nowNs + tickNs / 2);
        return true;
    }

    long remainingNs(long nowNs) {
        return nextTickNs - nowNs;
    }
}
