package dev.binnacle.node;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MemberApi.DatabaseCopy;
import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.feature.MemberCondition;
import dev.binnacle.node.leases.Leases;
import dev.binnacle.node.maintenance.Maintenance;
import dev.binnacle.node.membership.MembershipRequests;
import dev.binnacle.node.peer.LeaderApi;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.request.LeaseTimes;
import dev.binnacle.store.request.MemberAddResult;
import dev.binnacle.store.request.MemberStatus;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.watch.WatchSink;
import dev.binnacle.wal.format.WalIdentity;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** The running member behind its client port. It combines the classes that serve one kind of request each. */
public final class LocalMember implements MemberApi, LeaderApi, StoreObserver {
    private final WalIdentity identity;
    private final ConsensusState state;
    private final ConsensusClient consensus;
    private final Maintenance store;
    private final Leases leases;
    private final MembershipRequests membership;
    private final MemberCondition condition;
    private final LongAdder slowReads = new LongAdder();
    private final LongAdder failedReads = new LongAdder();
    private volatile IntConsumer rangeListener = count -> {};
    private volatile BiConsumer<AuthCommand, Result> authListener = (command, result) -> {};

    public LocalMember(
            MemberCondition condition,
            ConsensusState state,
            ConsensusClient consensus,
            Maintenance store,
            Leases leases,
            MembershipRequests membership) {
        this.condition = condition;
        this.identity = condition.identity();
        this.state = state;
        this.consensus = consensus;
        this.store = store;
        this.leases = leases;
        this.membership = membership;
    }

    @Override
    public long clusterId() {
        return identity.clusterId();
    }

    @Override
    public long memberId() {
        return identity.memberId();
    }

    @Override
    public boolean isLearner() {
        ClusterMember self = ClusterMember.find(view().members(), identity.memberId());
        return self != null && self.isLearner();
    }

    @Override
    public String hindrance() {
        return condition.hindrance();
    }

    @Override
    public void onDiskHang(Consumer<Boolean> listener) {
        condition.onDiskHang(listener);
    }

    // ---- consensus

    @Override
    public long raftTerm() {
        return state.leadership().term();
    }

    @Override
    public long leaderId() {
        return state.leadership().leaderId();
    }

    @Override
    public void onLeaderChange(Consumer<Long> listener) {
        state.addListener((before, now) -> {
            if (before.leaderId() != now.leaderId()) {
                listener.accept(now.leaderId());
            }
        });
    }

    @Override
    public CommandReplicator replicator() {
        return consensus;
    }

    @Override
    public void linearizableView(ResponseCallback<View> callback) {
        consensus.read((view, failure) -> {
            if (failure == RequestFailure.TIMEOUT) {
                slowReads.increment();
            } else if (failure != null) {
                failedReads.increment();
            }
            callback.accept(view, failure);
        });
    }

    /** Linearizable reads that got no read index in time. */
    public long slowReadCount() {
        return slowReads.sum();
    }

    /** Linearizable reads that failed for another reason, such as a change of the leader. */
    public long failedReadCount() {
        return failedReads.sum();
    }

    @Override
    public void countRanges(int count) {
        rangeListener.accept(count);
    }

    /** @param listener receives the number of ranges that each read request reads */
    public void onRangesRead(IntConsumer listener) {
        rangeListener = listener;
    }

    @Override
    public void moveLeader(long targetId, ResponseCallback<Boolean> callback) {
        if (!state.isLeader()) {
            callback.fail(RequestFailure.NOT_LEADER);
        } else if (!state.membership().isVoter(targetId)) {
            callback.fail(RequestFailure.BAD_LEADER_TRANSFEREE);
        } else if (targetId == identity.memberId()) {
            callback.succeed(true);
        } else {
            consensus.transferLeadership(targetId, callback);
        }
    }

    // ---- state machine

    @Override
    public View view() {
        return store.view();
    }

    @Override
    public WatchStreamHandle openWatchStream(WatchSink sink) {
        return store.openWatchStream(sink);
    }

    @Override
    public MemberStatus status() {
        return store.status(state.commitIndex());
    }

    @Override
    public boolean hasRoomFor(long costBytes) {
        return store.space().hasRoomFor(costBytes);
    }

    @Override
    public boolean hasRoomToOverwrite(long costBytes) {
        return store.space().hasRoomToOverwrite(costBytes);
    }

    @Override
    public boolean hasAmpleDiskSpace() {
        return store.space().hasAmpleDiskSpace();
    }

    @Override
    public List<Alarm> alarms() {
        return store.space().alarms(store.view());
    }

    @Override
    public void defragment(ResponseCallback<Boolean> callback) {
        store.defragment(callback);
    }

    @Override
    public void copyDatabase(ResponseCallback<DatabaseCopy> callback) {
        store.copy(callback);
    }

    @Override
    public void awaitCompaction(long revision, ResponseCallback<Boolean> callback) {
        store.awaitCompaction(revision, callback);
    }

    @Override
    public void hash(ResponseCallback<Integer> callback) {
        store.hash(callback);
    }

    @Override
    public void onAuthChange(BiConsumer<AuthCommand, Result> listener) {
        authListener = listener;
    }

    @Override
    public void applied(Command command, StoreResponse response) {
        if (command instanceof AuthCommand authCommand) {
            authListener.accept(authCommand, response.result());
        }
    }

    // ---- leases

    @Override
    public void leaseKeepAlive(long leaseId, ResponseCallback<Long> callback) {
        leases.keepAlive(leaseId, callback);
    }

    @Override
    public void leaseTimeToLive(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback) {
        leases.timeToLive(leaseId, wantsKeys, callback);
    }

    @Override
    public void renewLeaseAsLeader(long leaseId, ResponseCallback<Long> callback) {
        leases.keepAliveAsLeader(leaseId, callback);
    }

    @Override
    public void leaseTimeToLiveAsLeader(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback) {
        leases.timeToLiveAsLeader(leaseId, wantsKeys, callback);
    }

    @Override
    public void leaseIds(ResponseCallback<List<Long>> callback) {
        leases.leaseIds(callback);
    }

    // ---- membership

    @Override
    public void addMember(List<String> peerUrls, boolean isLearner, ResponseCallback<MemberAddResult> callback) {
        membership.add(peerUrls, isLearner, callback);
    }

    @Override
    public void removeMember(long memberId, ResponseCallback<List<ClusterMember>> callback) {
        membership.remove(memberId, callback);
    }

    @Override
    public void updateMember(long memberId, List<String> peerUrls, ResponseCallback<List<ClusterMember>> callback) {
        membership.update(memberId, peerUrls, callback);
    }

    @Override
    public void promoteMember(long memberId, ResponseCallback<List<ClusterMember>> callback) {
        membership.promote(memberId, callback);
    }

    @Override
    public void promoteMemberAsLeader(long memberId, ResponseCallback<List<ClusterMember>> callback) {
        membership.promoteAsLeader(memberId, callback);
    }
}
