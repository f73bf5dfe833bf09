package dev.binnacle.replication.leadership;

import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.Successors;
import dev.binnacle.replication.peer.PeerNetwork;
import dev.binnacle.replication.runtime.Worker;
import java.time.Duration;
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
    private static final int CATCH_UP_FRACTION = 8;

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
        long index = state.raftStatus().positions().commitIndex();
        if (successor(index).equals(successor(0))) {
            return transferTo(successor(index), worker, timeout);
        }
        // Under load, the preferred member often lacks the newest entries for a moment.
        return worker.sleep(timeout.dividedBy(CATCH_UP_FRACTION))
                .thenCompose(slept -> transferTo(successor(index), worker, timeout));
    }

    private CompletableFuture<Boolean> transferTo(Optional<Long> successor, Worker worker, Duration timeout) {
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

    private Optional<Long> successor(long index) {
        return state.isLeader()
                ? Successors.rank(state.raftStatus(), peers.stats(), index).stream()
                        .findFirst()
                : Optional.empty();
    }
}
