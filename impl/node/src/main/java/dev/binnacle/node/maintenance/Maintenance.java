package dev.binnacle.node.maintenance;

import dev.binnacle.etcd.rpc.MemberApi.DatabaseCopy;
import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.watch.StoreWatchStream;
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
public final class Maintenance {
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

    private final StoreAgent store;
    private final RevisionCompactor compactor;
    private final SpaceLimits space;

    public Maintenance(StoreAgent store, RevisionCompactor compactor, SpaceLimits space) {
        this.store = store;
        this.compactor = compactor;
        this.space = space;
    }

    public SpaceLimits space() {
        return space;
    }

    public View view() {
        return store.view();
    }

    public WatchStreamHandle openWatchStream(WatchSink sink) {
        return new StoreWatchStream(sink, store);
    }

    /** @param commitIndex that the consensus agent published */
    public MemberStatus status(long commitIndex) {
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

    public void defragment(ResponseCallback<Boolean> callback) {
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

    public void awaitCompaction(long revision, ResponseCallback<Boolean> callback) {
        store.execute(agent -> compactor.await(revision, callback));
    }

    public void hash(ResponseCallback<Integer> callback) {
        store.execute(agent -> callback.succeed(DatabaseHash.of(agent.backend())));
    }

    public void copy(ResponseCallback<DatabaseCopy> callback) {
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
