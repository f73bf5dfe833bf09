package dev.binnacle.raft.core;

import dev.binnacle.raft.RaftConfig;

/**
 * Counts down to the next election of this member (Raft §5.2). It keeps running when term or role change: if a newer
 * term restarted it, candidates that cannot win could keep the one that can from campaigning.
 */
final class ElectionTimer {
    /** Just after a stall, the other members get a head start of so many election timeouts. */
    private static final int STALL_DELAY_TIMEOUT_COUNT = 3;

    /** The head start shrinks by one tick in so many ticks. */
    private static final int FADING_TICKS = 6;

    /** A slow disk lengthens a timeout to at most so many election timeouts, plus the spread. */
    private static final int LENGTHENED_TIMEOUT_COUNT = 4;

    private final RaftConfig.Timing timing;
    private final SplitMix64 random;
    private int elapsedTicks;
    private int timeoutTicks;
    private long delayTicks; // the head start of the others for the current timeout
    private long stallTicksLeft; // until the last stall no longer counts

    ElectionTimer(RaftConfig.Timing timing, SplitMix64 random) {
        this.timing = timing;
        this.random = random;
        restart();
    }

    /**
     * Called when the leader was heard, a vote was granted, or this member starts an election. Raft §9.3: timeouts are
     * random.
     */
    void restart() {
        elapsedTicks = 0;
        delayTicks = stallTicksLeft / FADING_TICKS;
        timeoutTicks = timing.electionTicks() + random.nextInt(timing.electionSpreadTicks());
    }

    /**
     * The connection to the leader broke: the timeout ends soon, at a random time so that members do not campaign
     * simultaneously.
     */
    void expireSoon() {
        timeoutTicks = Math.min(timeoutTicks, elapsedTicks + 1 + random.nextInt(timing.electionSpreadTicks()));
    }

    void onTick() {
        elapsedTicks++;
        stallTicksLeft = Math.max(0, stallTicksLeft - 1);
    }

    /**
     * A tick in which the election waits for the own disk. It does not count, and it lengthens the current timeout,
     * because the disks of the others may be as slow and finish later.
     */
    void onTickOfDisk() {
        int timeoutTicksMax = LENGTHENED_TIMEOUT_COUNT * timing.electionTicks() + timing.electionSpreadTicks() - 1;
        timeoutTicks = Math.min(timeoutTicks + 1, timeoutTicksMax);
    }

    boolean isExpired() {

        return elapsedTicks >= timeoutTicks + delayTicks;
    }

    /**
     * This member gives up its leadership for lack of progress. It has the longest log, and would often win again. So
     * until it learns of a commit, its timeouts end later than those of the others. The delay fades with time: if
     * several members have stalled, the one whose turn is longest ago campaigns first.
     */
    void onStall() {
        delayTicks = (long) STALL_DELAY_TIMEOUT_COUNT * timing.electionTicks();
        stallTicksLeft = FADING_TICKS * delayTicks;
    }

    void onCommit() {
        delayTicks = 0;
        stallTicksLeft = 0;
    }

    /**
     * Whether the minimum election timeout has not passed yet. Until then this member rejects elections of others,
     * whatever its own random timeout is (thesis §4.2.3).
     */
    boolean isWithinMinimumTimeout() {
        return elapsedTicks < timing.electionTicks();
    }
}
