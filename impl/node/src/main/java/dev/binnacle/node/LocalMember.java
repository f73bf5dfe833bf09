package dev.binnacle.node;

import dev.binnacle.etcd.rpc.LeaseApi;
import dev.binnacle.etcd.rpc.MaintenanceApi;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.etcd.rpc.MembershipApi;
import dev.binnacle.etcd.rpc.SpaceApi;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreMetrics;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.feature.MemberCondition;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.leadership.Leadership;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.watch.Watches;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.watch.WatchSink;
import dev.binnacle.wal.format.WalIdentity;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The running member behind its client port. It passes each request to its feature. */
final class LocalMember implements MemberApi, StoreObserver {
    private final WalIdentity identity;
    private final ConsensusState state;
    private final ConsensusClient consensus;
    private final StoreAgent store;
    private final MemberCondition condition;
    private final Features features;
    private final StoreMetrics storeMetrics;
    private final LongAdder slowReads = new LongAdder();
    private final LongAdder failedReads = new LongAdder();

    private volatile BiConsumer<AuthCommand, Result> authListener = (command, result) -> {};

    /** The features that serve requests of clients. */
    record Features(
            LeaseApi leases,
            MembershipApi membership,
            MaintenanceApi maintenance,
            SpaceLimits space,
            Watches watches,
            RevisionCompactor compactor,
            Leadership leadership) {}

    LocalMember(NodeContext node, Features features) {
        this.identity = node.identity();
        this.state = node.state();
        this.consensus = node.consensus();
        this.store = node.store();
        this.condition = node.condition();
        this.features = features;
        this.storeMetrics = new StoreMetrics(node.metrics(), store);
        store.addObserver(this);
        node.metrics()
                .counter(
                        "etcd_server_slow_read_indexes_total",
                        "Linearizable reads without a read index in time.",
                        slowReads::sum);
        node.metrics()
                .counter(
                        "etcd_server_read_indexes_failed_total",
                        "Linearizable reads whose read index failed.",
                        failedReads::sum);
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

    @Override
    public void countRanges(int count) {
        storeMetrics.countRanges(count);
    }

    @Override
    public void moveLeader(long targetId, ResponseCallback<Boolean> callback) {
        features.leadership.moveLeader(targetId, callback);
    }

    // ---- state machine

    @Override
    public View view() {
        return store.view();
    }

    @Override
    public WatchStreamHandle openWatchStream(WatchSink sink) {
        return features.watches.open(sink);
    }

    @Override
    public boolean isStoreOverloaded() {
        return store.isQueueFull();
    }

    @Override
    public List<Alarm> alarms() {
        return features.space.alarms(store.view());
    }

    @Override
    public void awaitCompaction(long revision, ResponseCallback<Boolean> callback) {
        features.compactor.await(revision, callback);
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

    @Override
    public LeaseApi leases() {
        return features.leases();
    }

    @Override
    public MembershipApi membership() {
        return features.membership();
    }

    @Override
    public MaintenanceApi maintenance() {
        return features.maintenance();
    }

    @Override
    public SpaceApi space() {
        return features.space();
    }
}
