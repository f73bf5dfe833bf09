package dev.binnacle.node;

import dev.binnacle.etcd.rpc.LeaseApi;
import dev.binnacle.etcd.rpc.MaintenanceApi;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.apply.StoreMetrics;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.auth.AuthChanges;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.watch.Watches;
import dev.binnacle.replication.leadership.Leadership;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MembershipApi;
import dev.binnacle.statemachine.request.RequestWaits;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.watch.WatchSink;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The running member behind its client port: the features that serve requests of clients. */
record LocalMember(
        NodeContext node,
        LeaseApi leases,
        MembershipApi membership,
        MaintenanceApi maintenance,
        SpaceLimits space,
        Watches watches,
        RevisionCompactor compactor,
        Leadership leadership,
        StoreMetrics metrics,
        AuthChanges authChanges)
        implements MemberApi {

    @Override
    public long clusterId() {
        return node.identity().clusterId();
    }

    @Override
    public long memberId() {
        return node.identity().memberId();
    }

    @Override
    public boolean isLearner() {
        ClusterMember self =
                ClusterMember.find(view().members(), node.identity().memberId());
        return self != null && self.isLearner();
    }

    @Override
    public String hindrance() {
        return node.condition().hindrance();
    }

    @Override
    public RequestWaits waitsDuring(long durationNs) {
        return node.condition().waits().since(node.clock().nowNs() - durationNs);
    }

    @Override
    public void onDiskHang(Consumer<Boolean> listener) {
        node.condition().onDiskHang(listener);
    }

    // ---- consensus

    @Override
    public long raftTerm() {
        return node.state().leadership().term();
    }

    @Override
    public long leaderId() {
        return node.state().leadership().leaderId();
    }

    @Override
    public void onLeaderChange(Consumer<Long> listener) {
        node.state().addListener((before, now) -> {
            if (before.leaderId() != now.leaderId()) {
                listener.accept(now.leaderId());
            }
        });
    }

    @Override
    public CommandReplicator replicator() {
        return node.consensus()::replicate;
    }

    @Override
    public CommandReplicator authReplicator(Login login) {
        return (command, callback) -> authChanges.replicate(login, command, callback);
    }

    @Override
    public void linearizableView(ResponseCallback<View> callback) {
        node.read((view, failure) -> {
            metrics.countReadIndex(failure);
            callback.accept(view, failure);
        });
    }

    @Override
    public void countRanges(int count) {
        metrics.countRanges(count);
    }

    @Override
    public void moveLeader(long targetId, ResponseCallback<Boolean> callback) {
        leadership.moveLeader(targetId, callback);
    }

    // ---- state machine

    @Override
    public View view() {
        return node.store().view();
    }

    @Override
    public WatchStreamHandle openWatchStream(WatchSink sink) {
        return watches.open(sink);
    }

    @Override
    public int queuedCountMax() {
        return node.limits().queuedCountMax();
    }

    @Override
    public boolean isStoreOverloaded() {
        return node.store().isQueueFull();
    }

    @Override
    public List<Alarm> alarms() {
        return space.alarms(node.store().view());
    }

    @Override
    public void awaitCompaction(long revision, ResponseCallback<Boolean> callback) {
        compactor.await(revision, callback);
    }

    @Override
    public void onAuthSnapshot(BiConsumer<AuthState, AuthState> listener) {
        node.store().addObserver(new StoreObserver() {
            @Override
            public void snapshotInstalled(View installed) {
                listener.accept(view().authState(), installed.authState());
            }
        });
    }

    @Override
    public void onAuthChange(BiConsumer<AuthCommand, Result> listener) {
        node.store().addObserver(new StoreObserver() {
            @Override
            public void applied(Command command, StoreResponse response) {
                if (command instanceof AuthCommand authCommand) {
                    listener.accept(authCommand, response.result());
                }
            }
        });
    }
}
