package dev.binnacle.node.leadership;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.raft.Input;
import dev.binnacle.store.mvcc.View;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Passes most of the first election timeout at once, so that a member with a long timeout serves soon after its start.
 * A member without others becomes leader immediately. In a cluster, the time of two heartbeats remains after the
 * connection to others, for an existing leader to make itself known (etcd {@code --initial-election-tick-advance}).
 */
public final class FirstElection implements StoreObserver {
    private static final long CHECK_INTERVAL_NS = 50_000_000;
    private static final long GIVE_UP_AFTER_NS = 5_000_000_000L;
    private static final int TICK_COUNT_MAX = 10_000;

    private final ConsensusInbox inbox;
    private final ConsensusState state;
    private final IntSupplier connectedPeerCount;
    private final TickCounts ticks;
    private long startNs;
    private long nextNs;

    /**
     * @param alone ticks after which a member without others has become leader
     * @param inCluster 0 to wait for the whole timeout
     */
    public record TickCounts(int alone, int inCluster) {}

    public FirstElection(ConsensusInbox inbox, ConsensusState state, IntSupplier connectedPeerCount, TickCounts ticks) {
        this.inbox = inbox;
        this.state = state;
        this.connectedPeerCount = connectedPeerCount;
        this.ticks = ticks;
    }

    @Override
    public void started(long nowNs) {
        startNs = nowNs;
        nextNs = nowNs;
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        List<Long> voters = state.membership().voters();
        nextNs = nowNs + CHECK_INTERVAL_NS;
        if (state.leadership().isLeaderKnown() || nowNs - startNs > GIVE_UP_AFTER_NS) {
            nextNs = nowNs + NEVER_NS;
        } else if (voters.size() == 1) {
            pass(ticks.alone());
        } else if (connectedPeerCount.getAsInt() > 1) {
            pass(ticks.inCluster());
        }
    }

    private void pass(int count) {
        for (int i = 0; i < Math.min(count, TICK_COUNT_MAX); i++) {
            inbox.offerInput(new Input.Tick());
        }
        nextNs += NEVER_NS;
    }

    @Override
    public long nextRunNs(long nowNs) {
        return nextNs;
    }
}
