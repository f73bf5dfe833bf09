package dev.binnacle.node.membership;

import dev.binnacle.datadir.ClusterIds;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MembershipApi;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.peer.PeerRequest;
import dev.binnacle.node.peer.PeerRpcCodec;
import dev.binnacle.node.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.node.runtime.WaitingList;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.request.MemberAddResult;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.transport.PeerStats;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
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

    private final NodeContext node;
    private final long memberId;
    private final ConsensusState state;
    private final ConsensusClient consensus;
    private final StoreAgent store;
    private final PeerNetwork peers;
    private final boolean isStrict;
    private final WaitingList<ResponseCallback<?>> waitingPromotions;
    private final LongAdder promotions = new LongAdder();
    private final Map<RequestFailure, LongAdder> promotionFailures = new ConcurrentHashMap<>();

    public MembershipRequests(NodeContext node) {
        this.node = node;
        this.memberId = node.memberId();
        this.state = node.state();
        this.consensus = node.consensus();
        this.store = node.store();
        this.peers = node.peers();
        this.isStrict = node.config().cluster().checksReconfiguration();
        this.waitingPromotions = new WaitingList<>(
                node.timers(),
                WAITING_PROMOTION_COUNT_MAX,
                callback -> callback.fail(RequestFailure.LEARNER_NOT_READY));
        peers.serve(PROMOTE, this::promoteAsLeader);
        node.metrics()
                .gauge(
                        "etcd_server_learner_promote_successes",
                        "Learners that this member promoted as the leader.",
                        promotions::sum);
        GaugeWithCallback.builder()
                .name("etcd_server_learner_promote_failures")
                .help("Promotions that this member refused as the leader.")
                .labelNames("Reason")
                .callback(gauge -> promotionFailures.forEach((failure, count) -> gauge.call(
                        (double) count.sum(),
                        String.valueOf(EtcdErrors.of(failure).getDescription()))))
                .register(node.registry());
    }

    private List<ClusterMember> members() {
        return store.view().members();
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
        replicate(kind, addedId, new Command.AddMember(added), (members, failure) -> {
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
        replicate(ConfigurationChange.Kind.REMOVE, targetId, new Command.RemoveMember(targetId), callback);
    }

    @Override
    public void updateMember(long targetId, List<String> peerUrls, ResponseCallback<List<ClusterMember>> callback) {
        replicate(ConfigurationChange.Kind.UPDATE, targetId, new Command.UpdateMember(targetId, peerUrls), callback);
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
            replicate(ConfigurationChange.Kind.PROMOTE, learnerId, new Command.PromoteMember(learnerId), callback);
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

    private void replicate(
            ConfigurationChange.Kind kind,
            long targetId,
            Command command,
            ResponseCallback<List<ClusterMember>> callback) {
        consensus.replicateMembershipChange(kind, targetId, command, (response, failure) -> {
            if (response == null) {
                callback.fail(failure == null ? RequestFailure.STOPPED : failure);
            } else if (response.result() instanceof Result.Members changed) {
                callback.succeed(changed.members());
            } else if (response.result() instanceof Result.Refused refused) {
                callback.fail(failureOf(refused.error()));
            } else {
                callback.succeed(members());
            }
        });
    }

    private static RequestFailure failureOf(StoreError error) {
        return switch (error) {
            case MEMBER_NOT_FOUND -> RequestFailure.MEMBER_NOT_FOUND;
            case MEMBER_ID_EXISTS -> RequestFailure.MEMBER_ID_EXISTS;
            case PEER_URL_EXISTS -> RequestFailure.PEER_URL_EXISTS;
            case MEMBER_NOT_LEARNER -> RequestFailure.MEMBER_NOT_LEARNER;
            case TOO_MANY_LEARNERS -> RequestFailure.TOO_MANY_LEARNERS;
            case NO_SPACE -> RequestFailure.NO_SPACE;
            case CORRUPT -> RequestFailure.CORRUPT;
            default -> throw new AssertionError("a membership change never fails with " + error);
        };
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
