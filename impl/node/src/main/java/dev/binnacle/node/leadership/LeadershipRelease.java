package dev.binnacle.node.leadership;

import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.runtime.Worker;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.transport.PeerStats;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership before this member stops: without a transfer, the others notice only after an election timeout
 * that there is no leader.
 */
final class LeadershipRelease {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipRelease.class);

    private static final int FORWARDING_FRACTION = 4;

    private final ConsensusState state;
    private final LongConsumer transfer;
    private final PeerNetwork peers;

    LeadershipRelease(ConsensusState state, LongConsumer transfer, PeerNetwork peers) {
        this.state = state;
        this.transfer = transfer;
        this.peers = peers;
    }

    /**
     * Waits up to {@code timeout} until another member leads, and then for a quarter of that time: followers that do
     * not know the new leader yet still send their proposals here, and this member passes them on.
     */
    CompletableFuture<Boolean> run(Worker worker, Duration timeout) {
        Optional<Long> successor = state.isLeader() ? successor(state.raftStatus(), peers.stats()) : Optional.empty();
        if (successor.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Void> released = new CompletableFuture<>();
        state.addListener((before, now) -> {
            if (now.isLeaderKnown() && !state.isLeader()) {
                released.complete(null);
            }
        });
        transfer.accept(successor.get());
        return worker.await(released, timeout).thenCompose(isDone -> {
            LOG.atInfo()
                    .addKeyValue("to", Long.toHexString(successor.get()))
                    .log(
                            isDone
                                    ? "transferred leadership before stopping"
                                    : "stopping without a transfer of leadership");
            return worker.sleep(isDone ? timeout.dividedBy(FORWARDING_FRACTION) : Duration.ZERO);
        });
    }

    /** The connected voter with the longest log. */
    static Optional<Long> successor(RaftStatus status, Map<Long, PeerStats> peers) {
        return status.matchIndexes().entrySet().stream()
                .filter(peer -> status.membership().isVoter(peer.getKey()))
                .filter(peer -> peers.containsKey(peer.getKey())
                        && peers.get(peer.getKey()).isConnected())
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .map(Map.Entry::getKey);
    }
}
