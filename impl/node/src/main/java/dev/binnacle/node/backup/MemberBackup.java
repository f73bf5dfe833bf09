package dev.binnacle.node.backup;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.ship.BackupSource;
import dev.binnacle.backup.ship.Shipper;
import dev.binnacle.backup.ship.ShippingClock;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.datadir.DataDirRecord;
import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.node.runtime.Worker;
import dev.binnacle.store.mvcc.View;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/** The continuous backup of one run of a member: it feeds the journal, and runs the {@link Shipper} on two workers. */
public final class MemberBackup implements BackupSource, StoreObserver {
    private static final Duration LAST_ROUND_TIMEOUT = Duration.ofSeconds(3);

    private final ChangeJournal journal;
    private final StoreAgent store;
    private final ConsensusClient consensus;
    private final NodeContext node;
    private final Supplier<DataDirRecord> dataDirRecord;
    private final Clock clock;
    private @Nullable Running running;
    private volatile boolean isStopped;

    private record Running(Shipper shipper, Worker worker, Worker slowWorker) {}

    /** @param node its store passes all changes to this journal */
    public MemberBackup(NodeContext node, ChangeJournal journal, Supplier<DataDirRecord> dataDirRecord) {
        this.journal = journal;
        this.node = node;
        this.store = node.store();
        this.consensus = node.consensus();
        this.dataDirRecord = dataDirRecord;
        this.clock = node.clock();

        published(store.view(), 0);
        store.addObserver(this);
    }

    public void start(ShippingSetup setup, RandomGenerator random) {
        MetricFactory metrics = node.metrics();
        Worker slowWorker = node.newWorker("backup-base");
        ShippingClock shippingClock =
                new ShippingClock(() -> TimeUnit.NANOSECONDS.toMillis(clock.nowNs()), clock::wallTimeMs);
        Running started = new Running(
                new Shipper(this, setup, shippingClock, slowWorker, random), node.newWorker("backup"), slowWorker);
        started.shipper.status().register(metrics::gauge, metrics::counter);
        running = started;
        started.worker.execute(() -> round(started));
    }

    private void round(Running started) {
        if (!isStopped) {
            node.timers().on(started.worker).after(started.shipper.round(), () -> round(started));
        }
    }

    /**
     * Completes on {@code caller}, also if the target hangs.
     *
     * @param isGraceful whether the last changes are shipped first
     */
    public CompletableFuture<Boolean> stop(Worker caller, boolean isGraceful) {
        Running started = running;
        isStopped = true;
        if (started == null) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        started.worker.execute(() -> {
            if (isGraceful) {
                started.shipper.lastRound();
            }
            started.shipper.close();
            started.slowWorker.shutDown();
            started.worker.shutDown();
            ended.complete(true);
        });
        return caller.await(ended, isGraceful ? LAST_ROUND_TIMEOUT : Duration.ZERO);
    }

    // ---- the thread of the store

    @Override
    public void published(View view, long appliedTerm) {
        journal.add(pointOf(view));
    }

    private Point pointOf(View view) {
        return new Point(view.appliedIndex(), view.revision(), clock.wallTimeMs());
    }

    // ---- the workers

    @Override
    public Identity identity() {
        DataDirRecord dataDir = dataDirRecord.get();
        Set<Long> ids = new TreeSet<>(Set.of(dataDir.id()));
        dataDir.peers().values().stream()
                .map(DataDirRecord.KnownDataDir::id)
                .filter(id -> id != 0)
                .forEach(ids::add);
        return new Identity(
                node.identity().clusterId(),
                false,
                dataDir.id(),
                ids,
                dataDir.origin() == DataDirRecord.Origin.RESTORED);
    }

    @Override
    public ChangeJournal journal() {
        return journal;
    }

    @Override
    public boolean isReady() {
        return !store.view().members().isEmpty() && !node.condition().isHealing();
    }

    @Override
    public boolean isLeader() {
        return node.state().isLeader();
    }

    @Override
    public CompletableFuture<Long> readIndex() {
        CompletableFuture<Long> index = new CompletableFuture<>();
        consensus.read((view, failure) -> {
            if (view != null) {
                index.complete(view.appliedIndex());
            } else {
                index.completeExceptionally(new IOException(String.valueOf(failure)));
            }
        });
        return index;
    }

    @Override
    public CompletableFuture<Snapshot> openSnapshot() {
        CompletableFuture<CompletableFuture<Snapshot>> requested = new CompletableFuture<>();
        boolean isQueued = store.tryExecute(agent -> {
            Point point = pointOf(agent.keySpace().view());
            journal.add(point);
            requested.complete(agent.backend().openState().thenApply(contents -> new Snapshot(point, contents)));
        });
        return isQueued
                ? requested.thenCompose(Function.identity())
                : CompletableFuture.failedFuture(new IOException("the member is too busy for a base"));
    }

    @Override
    public Optional<StateHash> hash() {
        return StateHash.of(store.view(), clock.wallTimeMs());
    }

    @Override
    public long sizeBytes() {
        return store.backend().size().usedBytes();
    }
}
