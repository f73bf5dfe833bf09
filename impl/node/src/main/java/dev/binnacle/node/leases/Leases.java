package dev.binnacle.node.leases;

import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.node.consensus.LeaderRequests;
import dev.binnacle.node.feature.MemberCondition;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.peer.PeerRpcCodec;
import dev.binnacle.raft.RoleName;
import dev.binnacle.store.request.LeaseTimes;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import java.util.List;
import java.util.function.Consumer;

/**
 * Requests about the remaining time of leases, which only the leader serves. The leader first confirms its leadership
 * with a ReadIndex round: a member that was replaced without noticing must not promise more time than the new leader
 * will grant. A confirmation does not count if leadership was lost and regained after it was requested.
 */
public final class Leases {
    private final LeaderRequests leaderRequests;
    private final ConsensusClient consensus;
    private final StoreAgent store;
    private final LeaderLeases leases;
    private final PeerNetwork peers;

    public Leases(
            LeaderRequests leaderRequests,
            ConsensusClient consensus,
            StoreAgent store,
            LeaderLeases leases,
            PeerNetwork peers) {
        this.leaderRequests = leaderRequests;
        this.consensus = consensus;
        this.store = store;
        this.leases = leases;
        this.peers = peers;
    }

    public void keepAlive(long leaseId, ResponseCallback<Long> callback) {
        byte[] request = PeerRpcCodec.encodeLong(leaseId);
        leaderRequests.run(
                (leadership, attemptCallback) -> {
                    if (isLeader(leadership)) {
                        keepAliveAsLeader(leaseId, attemptCallback);
                    } else {
                        peers.request(
                                leadership.leaderId(),
                                PeerRpcCodec.LEASE_RENEW,
                                request,
                                PeerRpcCodec::decodeLong,
                                attemptCallback);
                    }
                },
                callback);
    }

    public void keepAliveAsLeader(long leaseId, ResponseCallback<Long> callback) {
        runAsLeader(() -> callback.succeed(leases.renew(leaseId)), callback);
    }

    public void timeToLive(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback) {
        byte[] request = PeerRpcCodec.encodeIdAndFlag(leaseId, wantsKeys);
        leaderRequests.run(
                (leadership, attemptCallback) -> {
                    if (isLeader(leadership)) {
                        timeToLiveAsLeader(leaseId, wantsKeys, attemptCallback);
                    } else {
                        peers.request(
                                leadership.leaderId(),
                                PeerRpcCodec.LEASE_TIME_TO_LIVE,
                                request,
                                PeerRpcCodec::decodeLeaseTimes,
                                attemptCallback);
                    }
                },
                callback);
    }

    public void timeToLiveAsLeader(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback) {
        runAsLeader(() -> callback.succeed(leases.timeToLive(leaseId, wantsKeys, store.view())), callback);
    }

    public void leaseIds(ResponseCallback<List<Long>> callback) {
        store.execute(agent -> callback.succeed(leases.leaseIds(agent.view())));
    }

    /** Goes the way of a renewal without renewing anything; see {@link LeaderLeases.RenewalPath}. */
    public static void passRenewalPath(
            MemberCondition condition, ConsensusClient consensus, StoreAgent store, Consumer<Boolean> callback) {
        if (condition.isDiskHanging()) { // it refuses keep-alive streams, and all other members may do so too
            callback.accept(false);
            return;
        }
        consensus.read((view, failure) -> {
            if (failure != null || !store.tryExecute(agent -> callback.accept(true))) {
                callback.accept(false);
            }
        });
    }

    private static boolean isLeader(LeadershipStatus leadership) {
        return leadership.role() == RoleName.LEADER;
    }

    /** Runs {@code onStoreThread} if this member is the leader, and fails with LEADER_CHANGED otherwise. */
    private void runAsLeader(Runnable onStoreThread, ResponseCallback<?> callback) {
        long epoch = leases.leadershipEpoch();
        StoreAgent.StoreTask serve = agent -> {
            if (leases.isStillPrimary(epoch)) {
                onStoreThread.run();
            } else if (leases.isPrimary()) {
                runAsLeader(onStoreThread, callback); // a new leadership needs a new confirmation
            } else {
                callback.fail(RequestFailure.LEADER_CHANGED);
            }
        };
        consensus.read((view, failure) -> {
            if (failure != null) {
                callback.fail(failure);
            } else if (!store.tryExecute(serve)) {
                callback.fail(RequestFailure.TOO_MANY_REQUESTS);
            }
        });
    }
}
