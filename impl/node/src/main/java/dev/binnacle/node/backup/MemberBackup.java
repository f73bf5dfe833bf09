package dev.binnacle.node.backup;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.ship.BackupSource;
import dev.binnacle.backup.ship.PointRecorder;
import dev.binnacle.backup.ship.Shipper;
import dev.binnacle.backup.ship.ShippingClock;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.metrics.MetricFactory;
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

    /** Nothing → the result of {@link Shipper#report}. */
    private static final PeerRequest<Boolean, byte[]> REPORT =
            new PeerRequest<>(10, PeerRpcCodec.NOTHING, new PeerRequest.Codec<>(bytes -> bytes, bytes -> bytes));

    /** Nothing → 1 if the member has a key for the backup, otherwise 0. */
    static final PeerRequest<Boolean, Long> HAS_KEY = new PeerRequest<>(41, PeerRpcCodec.NOTHING, PeerRpcCodec.LONG);

    private final ChangeJournal journal;
    private final StoreAgent store;
    private final NodeContext node;
    private final Supplier<DataDirRecord> dataDirRecord;
    private final Clock clock;
    private final ShippingClock shippingClock;
    private final PointRecorder recorder;
    private volatile @Nullable Running running;
    private volatile boolean isStopped;

    private record Running(Shipper shipper, Worker worker, Worker slowWorker) {}

    /** @param node its store passes all changes to this journal */
    public MemberBackup(NodeContext node, ChangeJournal journal, Supplier<DataDirRecord> dataDirRecord) {
        this.journal = journal;
        this.node = node;
        this.store = node.store();
        this.dataDirRecord = dataDirRecord;
        this.clock = node.clock();
        this.shippingClock = new ShippingClock(() -> TimeUnit.NANOSECONDS.toMillis(clock.nowNs()), clock::wallTimeMs);
        this.recorder = new PointRecorder(journal, shippingClock);
        node.peers().serve(REPORT, (nothing, callback) -> {
            Running started = running;
            callback.accept(started == null ? new byte[0] : started.shipper.report(), null);
        });
        boolean hasKey =
                node.config().backup().filter(each -> !each.keyFile().isEmpty()).isPresent();
        node.peers().serve(HAS_KEY, (nothing, callback) -> callback.accept(hasKey ? 1L : 0L, null));
        published(store.view(), 0);
        store.addObserver(this);
    }

    public void start(ShippingSetup setup, RandomGenerator random) {
        MetricFactory metrics = node.metrics();
        Worker slowWorker = node.replica().newWorker("backup-base");
        Running started = new Running(
                new Shipper(this, setup, shippingClock, slowWorker, random),
                node.replica().newWorker("backup"),
                slowWorker);
        started.shipper.status().register(metrics::gauge, metrics::counter);
        running = started;
        started.worker.execute(() -> round(started));
        node.timers().nowAndEvery(PointRecorder.CHECK_INTERVAL, () -> recorder.check(this));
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
        recorder.record(view.appliedIndex(), view.revision());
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
        View view = store.view();
        // The changes of a backup cannot express the step from a provisional revision to the final one.
        boolean mayBeProvisional = view.clusterVersion().isEmpty() && view.compactRevision() == view.revision();
        return !view.members().isEmpty()
                && !mayBeProvisional
                && !node.condition().isHealing();
    }

    @Override
    public boolean isCurrent() {
        return recorder.isCurrent();
    }

    @Override
    public boolean isLeader() {
        return node.state().isLeader();
    }

    @Override
    public CompletableFuture<byte[]> askLeader() {
        CompletableFuture<byte[]> report = new CompletableFuture<>();
        ConsensusState.LeadershipStatus leadership = node.state().leadership();
        if (leadership.isLeaderKnown() && leadership.leaderId() != node.memberId()) {
            node.peers()
                    .request(
                            leadership.leaderId(),
                            REPORT,
                            true,
                            (bytes, failure) -> report.complete(bytes == null ? new byte[0] : bytes));
        } else {
            report.complete(new byte[0]);
        }
        return report;
    }

    @Override
    public CompletableFuture<Boolean> askPeersForKey() {
        CompletableFuture<Boolean> any = CompletableFuture.completedFuture(false);
        for (ClusterMember member : store.view().members()) {
            if (member.memberId() != node.memberId()) {
                CompletableFuture<Boolean> answer = new CompletableFuture<>();
                node.peers()
                        .request(
                                member.memberId(),
                                HAS_KEY,
                                true,
                                (has, failure) -> answer.complete(has != null && has == 1));
                any = any.thenCombine(answer, Boolean::logicalOr);
            }
        }
        return any;
    }

    @Override
    public CompletableFuture<Long> readIndex() {
        CompletableFuture<Long> index = new CompletableFuture<>();
        node.read((view, failure) -> {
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
            View view = agent.keySpace().view();
            Point point = recorder.record(view.appliedIndex(), view.revision());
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
