package dev.binnacle.node.maintenance;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.etcd.rpc.MaintenanceApi;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.request.MemberStatus;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The status of the database, its hash, its copy and its defragmentation. */
public final class Maintenance implements MaintenanceApi {
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

    private final StoreAgent store;
    private final NodeContext node;
    private final LongSupplier quotaBytes;
    private final Worker hasher;
    private final WaitingList<ResponseCallback<Integer>> awaitingHash;
    private boolean isHashing; // owned by the store thread

    public Maintenance(NodeContext node, LongSupplier quotaBytes) {
        this.node = node;
        this.store = node.store();
        this.quotaBytes = quotaBytes;
        this.hasher = node.replica().newWorker("hash");
        this.awaitingHash = new WaitingList<>(
                node.timers(), node.limits().queuedCountMax(), callback -> callback.fail(RequestFailure.TIMEOUT));
    }

    /** Before the agents start: defragments the database if that frees as many bytes as the flags ask for. */
    public CompletionStage<Void> defragmentIfWorthIt() {
        StorageBackend.Size size = store.backend().size();
        long freeBytes = size.fileBytes() - size.usedBytes();
        long minBytes = node.config().storage().defragmentBytesMin();
        if (minBytes > 0) {
            boolean isWorthIt = freeBytes >= minBytes;
            LOG.atInfo()
                    .addKeyValue("free-bytes", freeBytes)
                    .addKeyValue("bootstrap-defrag-threshold-bytes", minBytes)
                    .log(isWorthIt ? "defragmenting the database" : "skipping defragmentation");
            if (isWorthIt) {
                return store.backend().defragment();
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public MemberStatus status() {
        long appliedIndex = store.appliedIndex();
        StorageBackend.Size size = store.backend().size();
        return new MemberStatus(
                Math.max(node.state().commitIndex(), appliedIndex),
                appliedIndex,
                size.totalBytes(),
                size.usedBytes(),
                quotaBytes.getAsLong(),
                List.of()); // MaintenanceService adds alarms and a missing leader
    }

    @Override
    public void defragment(ResponseCallback<Boolean> callback) {
        store.executeOrRefuse(callback, agent -> {
            var _ = agent.backend().defragment().whenComplete((done, exception) -> {
                if (exception == null) {
                    callback.succeed(true);
                } else {
                    LOG.warn("cannot defragment the database, which is unchanged: {}", exception.getMessage());
                    callback.fail(RequestFailure.COPY_FAILED);
                }
            });
        });
    }

    /** A worker reads a copy of the database. The requests that arrive meanwhile share the next copy. */
    @Override
    public void hash(ResponseCallback<Integer> callback) {
        store.executeOrRefuse(callback, agent -> {
            if (awaitingHash.add(callback, node.clock().nowNs() + WaitingList.FOREVER_NS) == WaitingList.FULL) {
                callback.fail(RequestFailure.TOO_MANY_REQUESTS);
            } else if (!isHashing) {
                startHash(agent);
            }
        });
    }

    private void startHash(StoreAgent agent) {
        List<ResponseCallback<Integer>> callbacks = new ArrayList<>();
        awaitingHash.removeAll(callbacks::add);
        isHashing = !callbacks.isEmpty();
        if (isHashing) {
            var _ = agent.backend()
                    .openState()
                    .thenApplyAsync(Maintenance::hashOf, hasher)
                    .whenComplete((hash, exception) -> {
                        if (exception != null) {
                            LOG.warn("cannot read the database for its hash: {}", exception.getMessage());
                        }
                        callbacks.forEach(callback ->
                                callback.accept(hash, exception == null ? null : RequestFailure.COPY_FAILED));
                        store.execute(this::startHash);
                    });
        }
    }

    private static int hashOf(StateCopy copy) {
        try {
            return DatabaseHash.of(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void copyDatabase(ResponseCallback<DatabaseCopy> callback) {
        store.executeOrRefuse(callback, agent -> {
            String version = agent.view().clusterVersion();
            var _ = agent.backend().openEtcdDatabase().whenComplete((copy, exception) -> {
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
