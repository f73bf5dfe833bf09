package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.RaftStatus;

/** How long the latest commit took. It needs a sync of the other members, so it shows how slow their disks are. */
final class CommitDuration {
    private final int ticksMax;
    private long timedIndex; // the entry whose way to its commit is being timed; it need not exist yet
    private int timedTicks;
    private int ticks;

    CommitDuration(int ticksMax) {
        this.ticksMax = ticksMax;
    }

    void onTick(RaftStatus.Positions positions) {
        if (positions.commitIndex() < timedIndex && timedIndex <= positions.lastIndex()) {
            timedTicks = Math.min(timedTicks + 1, ticksMax);
            return;
        }
        ticks = timedIndex <= positions.commitIndex() ? timedTicks : ticks;
        timedIndex = Math.max(positions.lastIndex(), positions.commitIndex() + 1);
        timedTicks = 0;
    }

    /** This is 0 for an entry that was appended and committed between two ticks. */
    int ticks() {
        return ticks;
    }
}
