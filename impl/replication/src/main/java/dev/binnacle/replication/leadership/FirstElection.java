package dev.binnacle.replication.leadership;

import dev.binnacle.raft.Input;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.ConsensusState;
import java.time.Duration;
import java.util.function.IntSupplier;

/**
 * Passes most of the first election timeout at once, so that a member with a long timeout serves soon after its start.
 * A member without others becomes leader immediately. In a cluster, the time of two heartbeats remains after the
 * connection to others, for an existing leader to make itself known (etcd {@code --initial-election-tick-advance}).
 */
final class FirstElection {
    static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    private static final long GIVE_UP_AFTER_NS = 5_000_000_000L;
    private static final int TICK_COUNT_MAX = 10_000;

    private final ConsensusInbox inbox;
    private final ConsensusState state;
    private final IntSupplier connectedPeerCount;
    private final int aloneTicks;
    private final int inClusterTicks;

    /**
     * @param aloneTicks after which a member without others has become leader
     * @param inClusterTicks 0 to wait for the whole timeout
     */
    FirstElection(
            ConsensusInbox inbox,
            ConsensusState state,
            IntSupplier connectedPeerCount,
            int aloneTicks,
            int inClusterTicks) {
        this.inbox = inbox;
        this.state = state;
        this.connectedPeerCount = connectedPeerCount;
        this.aloneTicks = aloneTicks;
        this.inClusterTicks = inClusterTicks;
    }

    /** Returns whether it must be called again. */
    boolean check(long sinceStartNs) {
        if (state.leadership().isLeaderKnown() || sinceStartNs > GIVE_UP_AFTER_NS) {
            return false;
        }
        boolean isAlone = state.membership().voters().size() == 1;
        if (!isAlone && connectedPeerCount.getAsInt() <= 1) {
            return true;
        }
        pass(isAlone ? aloneTicks : inClusterTicks);
        return false;
    }

    private void pass(int count) {
        for (int i = 0; i < Math.min(count, TICK_COUNT_MAX); i++) {
            inbox.offerInput(new Input.Tick());
        }
    }
}
