package dev.binnacle.node.consensus;

import dev.binnacle.node.runtime.Clock;

/** @param timeoutNs how long a request of a client may take */
public record RequestDeadlines(Clock clock, long timeoutNs) {
    public long nowNs() {
        return clock.nowNs();
    }

    /** The deadline of a request that starts now. */
    public long nextNs() {
        return clock.nowNs() + timeoutNs;
    }
}
