package dev.binnacle.replication.membership;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.peer.PeerNetwork;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberAddResult;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MembershipApi;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.transport.PeerStats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/** Adds, removes, updates and promotes members. */
public final class MembershipRequests implements MembershipApi {
    /** The id of a learner → the members after its promotion. */
    static final PeerRequest<Long, ClusterMembers> PROMOTE =
            new PeerRequest<>(3, PeerRpcCodec.LONG, PeerRpcCodec.CLUSTER_MEMBERS);

    /** Shorter than the two seconds that kubeadm gives a call. */
    private static final long PROMOTION_WAIT_NS_MAX = 1_000_000_000L;

    private static final Duration PROMOTION_CHECK_INTERVAL = Duration.ofMillis(10);
    private static final int WAITING_PROMOTION_COUNT_MAX = 16;

    private final ReplicaContext<?> node;
    private final long memberId;
    private final ConsensusState state;
    private final ConsensusClient<?> consensus;
    private final ApplyAgent<?> applier;
    private final PeerNetwork peers;
    private final boolean isStrict;
    private final WaitingList<ResponseCallback<?>> waitingPromotions;
    private final WaitingList<OwnRemoval> ownRemovals;
    private final LongAdder promotions = new LongAdder();
    private final Map<RequestFailure, LongAdder> promotionFailures = new ConcurrentHashMap<>();

    private volatile boolean isRemovalConfirmed;

    private record OwnRemoval(List<ClusterMember> remaining, ResponseCallback<List<ClusterMember>> callback) {}

    public MembershipRequests(ReplicaContext<?> node) {
        this.node = node;
        this.memberId = node.memberId();
        this.state = node.state();
        this.consensus = node.consensus();
        this.applier = node.applier();
        this.peers = node.peers();
        this.isStrict = node.config().cluster().checksReconfiguration();
        this.waitingPromotions = new WaitingList<>(
                node.timers(),
                WAITING_PROMOTION_COUNT_MAX,
                callback -> callback.fail(RequestFailure.LEARNER_NOT_READY));
        this.ownRemovals = new WaitingList<>(
                node.timers(), 1, removal -> removal.callback().fail(RequestFailure.TIMEOUT));
        peers.serve(PROMOTE, this::promoteAsLeader);
        node.metrics()
                .gauge(
                        "etcd_server_learner_promote_successes",
                        "Learners that this member promoted as the leader.",
                        promotions::sum);
    }

    /** Passes each reason for which this member has refused promotions as the leader, and their number. */
    public void forEachPromotionFailure(BiConsumer<RequestFailure, Long> visitor) {
        promotionFailures.forEach((failure, count) -> visitor.accept(failure, count.sum()));
    }

    private List<ClusterMember> members() {
        return applier.applied().members();
    }

    @Override
    public void addMember(List<String> peerUrls, boolean isLearner, ResponseCallback<MemberAddResult> callback) {
        Optional<RequestFailure> risk =
                isStrict ? ReconfigurationRules.riskOfAdding(members(), isLearner, connectedForMs()) : Optional.empty();
        if (risk.isPresent()) {
            callback.fail(risk.get());
            return;
        }
        long addedId = ClusterIds.ofAddedMember(peerUrls, node.clock().wallTimeMs() / 1000);
        ClusterMember added = new ClusterMember(addedId, "", peerUrls, List.of(), isLearner);
        ConfigurationChange.Kind kind =
                isLearner ? ConfigurationChange.Kind.ADD_LEARNER : ConfigurationChange.Kind.ADD_VOTER;
        consensus.replicateMembershipChange(kind, addedId, new MemberCommand.AddMember(added), (members, failure) -> {
            if (members != null) {
                callback.succeed(new MemberAddResult(added, members));
            } else {
                callback.fail(failure == null ? RequestFailure.STOPPED : failure);
            }
        });
    }

    @Override
    public void removeMember(long targetId, ResponseCallback<List<ClusterMember>> callback) {
        ClusterMember target = ClusterMember.find(members(), targetId);
        if (target == null) {
            callback.fail(RequestFailure.MEMBER_NOT_FOUND);
            return;
        }
        Optional<RequestFailure> risk =
                isStrict ? ReconfigurationRules.riskOfRemoving(members(), target, connectedForMs()) : Optional.empty();
        if (risk.isPresent()) {
            callback.fail(risk.get());
            return;
        }
        consensus.replicateMembershipChange(
                ConfigurationChange.Kind.REMOVE,
                targetId,
                new MemberCommand.RemoveMember(targetId),
                (remaining, failure) -> {
                    if (remaining != null && targetId == memberId) {
                        awaitConfirmation(new OwnRemoval(remaining, callback));
                    } else {
                        callback.accept(remaining, failure);
                    }
                });
    }

    /**
     * After a success, the operator may switch this machine off. But the others may need its vote until one of them
     * knows that the removal is committed, and this member may be the only one that knows it so far.
     */
    private void awaitConfirmation(OwnRemoval removal) {
        if (ownRemovals.add(removal, node.clock().nowNs() + node.requestTimeoutNs()) == WaitingList.FULL) {
            removal.callback().fail(RequestFailure.TIMEOUT);
        } else if (isRemovalConfirmed) {
            onRemovalConfirmed();
        }
    }

    /** Another member has applied the removal of this one. */
    public void onRemovalConfirmed() {
        isRemovalConfirmed = true;
        ownRemovals.removeAll(removal -> removal.callback().succeed(removal.remaining()));
    }

    @Override
    public void updateMember(long targetId, List<String> peerUrls, ResponseCallback<List<ClusterMember>> callback) {
        consensus.replicateMembershipChange(
                ConfigurationChange.Kind.UPDATE,
                targetId,
                new MemberCommand.UpdateMember(targetId, peerUrls),
                callback);
    }

    /** The leader decides, because only it knows how much of the log a learner has. */
    @Override
    public void promoteMember(long learnerId, ResponseCallback<List<ClusterMember>> callback) {
        node.askLeader(
                PROMOTE,
                learnerId,
                this::promoteAsLeader,
                (cluster, failure) -> callback.accept(cluster == null ? null : cluster.members(), failure));
    }

    private void promoteAsLeader(long learnerId, ResponseCallback<ClusterMembers> callback) {
        ResponseCallback<List<ClusterMember>> counted = (members, failure) -> {
            if (failure == null) {
                promotions.increment();
            } else if (failure != RequestFailure.LEADER_CHANGED) {
                promotionFailures
                        .computeIfAbsent(failure, each -> new LongAdder())
                        .increment();
            }
            callback.accept(
                    members == null ? null : new ClusterMembers(node.identity().clusterId(), members), failure);
        };
        long deadlineNs = node.clock().nowNs() + PROMOTION_WAIT_NS_MAX;
        consensus.withCurrentStatus(() -> decidePromotion(learnerId, deadlineNs, counted));
    }

    private void decidePromotion(long learnerId, long deadlineNs, ResponseCallback<List<ClusterMember>> callback) {
        if (!state.isLeader()) {
            callback.fail(RequestFailure.LEADER_CHANGED);
            return;
        }
        ClusterMember learner = ClusterMember.find(members(), learnerId);
        RaftStatus status = state.raftStatus();
        if (learner == null) {
            callback.fail(RequestFailure.MEMBER_NOT_FOUND);
        } else if (!learner.isLearner()) {
            callback.fail(RequestFailure.MEMBER_NOT_LEARNER);
        } else if (isStrict && ReconfigurationRules.riskOfPromoting(members()).isPresent()) {
            callback.fail(RequestFailure.NOT_ENOUGH_STARTED_MEMBERS);
        } else if (!ReconfigurationRules.isLearnerReady(
                status.matchIndexes().getOrDefault(learnerId, 0L),
                status.positions().commitIndex())) {
            awaitLearner(learnerId, deadlineNs, callback);
        } else {
            consensus.replicateMembershipChange(
                    ConfigurationChange.Kind.PROMOTE, learnerId, new MemberCommand.PromoteMember(learnerId), callback);
        }
    }

    /**
     * A learner applies committed entries, and says that it is ready, before it has synced and acknowledged them. In a
     * new cluster one entry is more than a tenth of the log, so the leader waits for the acknowledgement.
     */
    private void awaitLearner(long learnerId, long deadlineNs, ResponseCallback<List<ClusterMember>> callback) {
        boolean mayWait = deadlineNs - node.clock().nowNs() > 0 && peers.isConnected(learnerId);
        long ticket = mayWait ? waitingPromotions.add(callback, deadlineNs) : WaitingList.FULL;
        if (ticket == WaitingList.FULL) {
            callback.fail(RequestFailure.LEARNER_NOT_READY);
            return;
        }
        Runnable checkAgain = () -> consensus.withCurrentStatus(() -> {
            if (waitingPromotions.remove(ticket)) {
                decidePromotion(learnerId, deadlineNs, callback);
            }
        });
        node.timers().after(PROMOTION_CHECK_INTERVAL, checkAgain);
    }

    /** How long each member has been connected; this member counts as connected for ever. */
    private ToLongFunction<ClusterMember> connectedForMs() {
        Map<Long, PeerStats> stats = peers.stats();
        return member -> {
            if (member.memberId() == memberId) {
                return Long.MAX_VALUE;
            }
            PeerStats peer = stats.get(member.memberId());
            return peer == null ? PeerStats.NOT_CONNECTED : peer.connectedForMs();
        };
    }
}
