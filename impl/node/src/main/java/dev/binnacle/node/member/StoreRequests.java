package dev.binnacle.node.member;

import dev.binnacle.etcd.rpc.MemberApi.DatabaseCopy;
import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.background.RevisionCompactor;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.storage.DatabaseHash;
import dev.binnacle.node.storage.StoreAgent;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.MemberStatus;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.watch.WatchSink;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Views, watches and maintenance of the state machine of this member. */
public final class StoreRequests {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRequests.class);

    private final StoreAgent store;
    private final RevisionCompactor compactor;
    private final SpaceLimits space;

    public StoreRequests(StoreAgent store, RevisionCompactor compactor, SpaceLimits space) {
        this.store = store;
        this.compactor = compactor;
        this.space = space;
    }

    SpaceLimits space() {
        return space;
    }

    View view() {
        return store.view();
    }

    WatchStreamHandle openWatchStream(WatchSink sink) {
        return new StoreWatchStream(sink, store);
    }

    /** @param commitIndex that the consensus agent published */
    MemberStatus status(long commitIndex) {
        long appliedIndex = store.appliedIndex();
        StorageBackend.Size size = store.backend().size();
        return new MemberStatus(
                Math.max(commitIndex, appliedIndex),
                appliedIndex,
                size.totalBytes(),
                size.usedBytes(),
                space.quotaBytes(),
                List.of()); // MaintenanceService adds alarms and a missing leader
    }

    void defragment(ResponseCallback<Boolean> callback) {
        store.execute(agent -> {
            var unused = agent.backend().defragment().whenComplete((done, exception) -> {
                if (exception == null) {
                    callback.succeed(true);
                } else {
                    LOG.warn("cannot defragment the database, which is unchanged: {}", exception.getMessage());
                    callback.fail(RequestFailure.COPY_FAILED);
                }
            });
        });
    }

    void awaitCompaction(long revision, ResponseCallback<Boolean> callback) {
        store.execute(agent -> compactor.await(revision, callback));
    }

    void hash(ResponseCallback<Integer> callback) {
        store.execute(agent -> callback.succeed(DatabaseHash.of(agent.backend())));
    }

    void copy(ResponseCallback<DatabaseCopy> callback) {
        store.execute(agent -> {
            String version = agent.view().clusterVersion();
            var unused = agent.backend().openEtcdDatabase().whenComplete((copy, exception) -> {
                if (exception == null) {
                    callback.succeed(new DatabaseCopy(copy, copy.sizeBytes(), version));
                } else {
                    LOG.warn("cannot copy the database: {}", exception.getMessage());
                    callback.fail(RequestFailure.COPY_FAILED);
                }
            });
        });
    }
}
