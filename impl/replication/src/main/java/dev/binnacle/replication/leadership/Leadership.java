package dev.binnacle.replication.leadership;

import dev.binnacle.raft.Input;
import dev.binnacle.replication.consensus.RaftTiming;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.transport.PeerStats;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Elects the first leader early, and transfers leadership when a client asks for it and before the member stops. */
public final class Leadership {
    private final ReplicaContext<?> node;
    private final WaitingList<Transfer> transfers;

    private record Transfer(long transfereeId, ResponseCallback<Boolean> callback) {}

    public Leadership(ReplicaContext<?> node) {
        this.node = node;
        this.transfers = new WaitingList<>(
                node.timers(),
                node.limits().queuedCountMax(),
                transfer -> transfer.callback.fail(RequestFailure.TIMEOUT));
        node.state()
                .addListener((before, now) -> transfers.removeIf(
                        transfer -> transfer.transfereeId == now.leaderId(),
                        transfer -> transfer.callback.succeed(true)));
        RaftTiming timing = new RaftTiming(node.config().timing());
        FirstElection election = new FirstElection(
                node.inbox(),
                node.state(),
                this::connectedPeerCount,
                2 * timing.electionTicks(),
                timing.advancedTicks());
        long startNs = node.clock().nowNs();
        node.applier()
                .timers()
                .repeat(
                        FirstElection.CHECK_INTERVAL,
                        () -> election.check(node.clock().nowNs() - startNs));
    }

    private int connectedPeerCount() {
        return (int) node.peers().stats().values().stream()
                .filter(PeerStats::isConnected)
                .count();
    }

    /** Succeeds once the target is the leader. */
    public void moveLeader(long targetId, ResponseCallback<Boolean> callback) {
        if (!node.state().isLeader()) {
            callback.fail(RequestFailure.NOT_LEADER);
        } else if (!node.state().membership().isVoter(targetId)) {
            callback.fail(RequestFailure.BAD_LEADER_TRANSFEREE);
        } else if (targetId == node.memberId()) {
            callback.succeed(true);
        } else if (transfers.add(new Transfer(targetId, callback), node.nextDeadlineNs()) == WaitingList.FULL) {
            callback.fail(RequestFailure.TOO_MANY_REQUESTS);
        } else {
            requestTransfer(targetId);
        }
    }

    private void requestTransfer(long targetId) {
        node.inbox().offerInput(new Input.TransferRequested(targetId));
    }

    /** Completes when another member leads, or after an election timeout. */
    public CompletableFuture<Boolean> release(Worker worker) {
        return new LeadershipRelease(node.state(), this::requestTransfer, node.peers())
                .run(worker, Duration.ofMillis(node.config().timing().electionMs()));
    }
}
