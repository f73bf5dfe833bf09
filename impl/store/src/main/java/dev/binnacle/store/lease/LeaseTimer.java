package dev.binnacle.store.lease;

/**
 * The time of one lease under one leader. {@code nowMs} is the time of a clock that never runs faster than real time.
 *
 * <p>Proof: {@code leases-code.proof}.
 */
final class LeaseTimer {
    static final long MS_PER_SECOND = 1_000;

    private final long ttlSeconds;
    private long deadlineMs;
    private boolean isExpiring;

    private LeaseTimer(long ttlSeconds, long deadlineMs) {
        this.ttlSeconds = ttlSeconds;
        this.deadlineMs = deadlineMs;
    }

    /** The lease gets its whole time to live, because an earlier leader may just have promised that. */
    static LeaseTimer start(long nowMs, long ttlSeconds, long extendMs) {
        return new LeaseTimer(ttlSeconds, nowMs + ttlSeconds * MS_PER_SECOND + extendMs);
    }

    /** Returns the promised time in seconds, or 0 if the lease has expired. spec: Lease!KeepAlive. */
    long renew(long nowMs) {
        if (hasExpired(nowMs)) {
            return 0;
        }
        deadlineMs = Math.max(deadlineMs, nowMs + ttlSeconds * MS_PER_SECOND); // keeps the extension of a new leader
        return ttlSeconds;
    }

    /** Returns whether the lease may be revoked. It is then never renewed again. */
    boolean expire(long nowMs) {
        isExpiring = hasExpired(nowMs);
        return isExpiring;
    }

    boolean hasExpired(long nowMs) {
        return isExpiring || deadlineMs <= nowMs;
    }

    long deadlineMs() {
        return deadlineMs;
    }
}
