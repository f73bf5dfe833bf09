package dev.binnacle.replication.snapshot;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.OwnLineage;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotException;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.wal.log.RecoveredLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and stores snapshots for the core, reads entries for slow followers from the log on disk, and reports every
 * result to it, failures included. Snapshots are large, so this happens on a thread of its own, which exists only while
 * there is work. A leader streams a snapshot from its database; a follower writes a new database beside the current
 * one.
 */
public final class SnapshotWorker {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWorker.class);

    /**
     * After this time without a request for the next chunk, the entries that follow a snapshot may be compacted and its
     * stream is closed. A chunk may take that long on a slow link.
     */
    private static final long RETENTION_NS = 60_000_000_000L;

    /** A stream that its follower no longer needs is closed after this time. */
    private static final Duration CLEAN_UP_INTERVAL = Duration.ofSeconds(10);

    /** After this time without the next chunk, what a follower has received is deleted. */
    private static final long RECEIVING_IDLE_NS_MAX = 60_000_000_000L;

    /** The leader sends a snapshot again every second. */
    private static final long WARNING_INTERVAL_NS = 10_000_000_000L;

    private static final Duration QUEUE_RETRY = Duration.ofMillis(1);

    private final Clock clock;
    private final ApplyAgent<?> applier;
    private final WalAgent wal;
    private final ConsensusInbox consensus;
    private final ConsensusState state;
    private final SnapshotMetrics metrics;
    private final OwnLineage lineage;
    private final Worker executor;
    private final Timers timers;

    // owned by the thread of the executor
    private final Map<Long, OutgoingSnapshot> outgoing = new HashMap<>(); // by follower
    private final Set<Long> opening = new HashSet<>(); // followers
    private final SnapshotReceiver receiver;
    private boolean isReceiving;
    private long senderId = HardState.NONE; // while a transfer is running
    private long receivingSinceNs;
    private long lastChunkNs;
    private long lastWarningNs;
    private final Deque<Input> unreported = new ArrayDeque<>();
    private @Nullable ReceivedSnapshot received;
    private Lineage receivedLineage = Lineage.UNKNOWN;
    private boolean isCleanUpScheduled;

    private final LogRetention retention = new LogRetention(RETENTION_NS);

    /**
     * Also starts the compaction of the log, which must keep the entries that follow a snapshot in transfer.
     *
     * @param recovered log of this member at its start
     */
    public SnapshotWorker(
            ReplicaContext<?> node, Worker executor, RecoveredLog recovered, BooleanSupplier hasAmpleDiskSpace) {
        this.clock = node.clock();
        this.lastWarningNs = clock.nowNs() - WARNING_INTERVAL_NS;
        this.applier = node.applier();
        this.wal = node.wal();
        this.consensus = node.inbox();
        this.state = node.state();
        this.lineage = node.lineage().own();
        this.metrics = new SnapshotMetrics(node.registry(), clock);
        this.receiver = applier.database().snapshotReceiver();
        this.executor = executor;
        this.timers = node.timers().on(executor);
        var flags = node.config().storage();
        var policy = new LogCompactor.CompactionPolicy(
                flags.snapshotCount(),
                node.limits().compactionIntervalBytes(),
                flags.catchUpCount(),
                this::retainedAfterIndex,
                hasAmpleDiskSpace,
                term -> lineage.saveThrough(term, executor));
        applier.addObserver(new LogCompactor(clock, applier, wal, consensus, recovered, policy));
    }

    /** The core repeats no request whose result is lost, so results wait in their order while its queue is full. */
    private void report(Input result) {
        unreported.add(result);
        if (unreported.size() == 1) {
            offerUnreported();
        }
    }

    private void offerUnreported() {
        while (!unreported.isEmpty() && consensus.offerInput(unreported.element())) {
            unreported.remove();
        }
        if (!unreported.isEmpty()) {
            timers.after(QUEUE_RETRY, this::offerUnreported);
        }
    }

    // ---- on the leader

    /** Reads entries that are no longer in memory. */
    public void readEntries(Output.ReadEntries request) {
        executor.execute(
                () -> report(new Input.EntriesRead(request.followerId(), request.fromIndex(), entriesFor(request))));
    }

    private List<Entry> entriesFor(Output.ReadEntries request) {
        try {
            return wal.read(request);
        } catch (IOException e) {
            LOG.warn(
                    "cannot read entry {} from the log; follower {} gets a snapshot instead: {}",
                    request.fromIndex(),
                    Long.toHexString(request.followerId()),
                    e.toString());
            return List.of();
        }
    }

    /** Reads a chunk for a follower. */
    public void readChunk(Output.ReadSnapshotChunk request) {
        executor.execute(() -> {
            scheduleCleanUp();
            report(read(request));
        });
    }

    private Input read(Output.ReadSnapshotChunk request) {
        OutgoingSnapshot snapshot = snapshotFor(request);
        if (snapshot != null) {
            try {
                retention.onChunkRequested(request.followerId(), snapshot.index(), request.offset(), clock.nowNs());
                boolean wasComplete = snapshot.isComplete();
                Input.SnapshotChunkRead chunk = snapshot.read(request, clock.nowNs());
                if (!wasComplete && snapshot.isComplete()) {
                    metrics.sent().ended(request.followerId(), true, snapshot.startNs());
                }
                return chunk;
            } catch (IOException e) {
                LOG.warn(
                        "cannot read the snapshot for follower {}; its next request starts another: {}",
                        Long.toHexString(request.followerId()),
                        e.getMessage());
                close(request.followerId());
            }
        }
        return new Input.SnapshotUnavailable(request.followerId());
    }

    /** Null while a new snapshot is being opened. */
    private @Nullable OutgoingSnapshot snapshotFor(Output.ReadSnapshotChunk request) {
        long followerId = request.followerId();
        OutgoingSnapshot snapshot = outgoing.get(followerId);
        if (snapshot != null && canContinue(snapshot, request)) {
            return snapshot;
        }
        close(followerId);
        if (opening.add(followerId)) {
            applier.execute(() -> openSnapshot(followerId));
        }
        return null;
    }

    /** A running transfer continues with its snapshot; a new one needs a snapshot that the log continues. */
    private boolean canContinue(OutgoingSnapshot snapshot, Output.ReadSnapshotChunk request) {
        boolean isRunning = request.offset() > 0 && snapshot.index() == request.snapshotIndex();
        return isRunning
                || snapshot.index() + 1 >= state.raftStatus().positions().firstIndex();
    }

    private void openSnapshot(long followerId) {
        retention.onSnapshotOpened(followerId, applier.latest().index(), clock.nowNs());
        Membership membership = MembershipCodec.membershipOf(applier.latest().members());
        byte[] members = MembershipCodec.encode(membership, applier.database().snapshotSizeBytes());
        byte[] terms = lineage.committed().encode();
        byte[] header = ByteBuffer.allocate(members.length + terms.length)
                .put(members)
                .put(terms)
                .array();
        var _ = applier.database()
                .openSnapshot(header)
                .whenComplete((copy, failure) ->
                        executor.execute(() -> onSnapshotOpened(followerId, copy, membership, failure)));
    }

    private void onSnapshotOpened(
            long followerId, @Nullable CopyStream copy, Membership membership, @Nullable Throwable failure) {
        opening.remove(followerId);
        if (copy == null) {
            LOG.warn("cannot read a snapshot for a follower; its next request starts another", failure);
        } else if (copy.appliedPosition().index() > 0) {
            SnapshotMeta meta = new SnapshotMeta(
                    copy.appliedPosition().index(), copy.appliedPosition().term(), membership);
            outgoing.put(followerId, new OutgoingSnapshot(meta, copy, clock.nowNs()));
            metrics.sent().started(followerId);
            scheduleCleanUp(); // the one of the request may have run while the snapshot was being opened
        } else {
            copy.close();
        }
    }

    private void close(long followerId) {
        OutgoingSnapshot snapshot = outgoing.remove(followerId);
        if (snapshot != null) {
            if (!snapshot.isComplete()) {
                metrics.sent().ended(followerId, false, snapshot.startNs());
            }
            snapshot.close();
        }
    }

    /**
     * The log must keep the entries after this index, so that a follower finds them when it has installed the snapshot
     * that it receives. Without that, a follower would need one snapshot after the other under steady load. Any thread.
     */
    private long retainedAfterIndex() {
        return retention.retainedAfterIndex(clock.nowNs());
    }

    // ---- on a follower

    /** Stores a chunk that the leader sent. */
    public void storeChunk(Output.StoreSnapshotChunk chunk) {
        executor.execute(() -> {
            scheduleCleanUp();
            isReceiving = true;
            lastChunkNs = clock.nowNs();
            if (chunk.offset() == 0 && senderId == HardState.NONE) {
                senderId = state.leadership().leaderId();
                receivingSinceNs = lastChunkNs;
                metrics.received().started(senderId);
            }
            report(store(chunk));
        });
    }

    private Input store(Output.StoreSnapshotChunk chunk) {
        try {
            long nextOffset = receiver.storeChunk(chunk.offset(), chunk.bytes());
            if (chunk.offset() == 0) {
                requireSpaceForAll();
            }
            if (chunk.isLast() && nextOffset == chunk.offset() + chunk.bytes().length) {
                received = finish(chunk.meta());
                metrics.recordSaved(receivingSinceNs, lastChunkNs);
                endTransfer(true);
            }
            return new Input.SnapshotChunkStored(chunk.meta(), nextOffset);
        } catch (IOException e) {
            if (lastChunkNs - lastWarningNs >= WARNING_INTERVAL_NS) {
                lastWarningNs = lastChunkNs;
                LOG.warn("cannot store the snapshot from the leader, which will send it again: {}", e.getMessage());
            }
            discardReceived();
            return new Input.SnapshotStoreFailed(chunk.meta());
        }
    }

    private void endTransfer(boolean isComplete) {
        if (senderId != HardState.NONE) {
            metrics.received().ended(senderId, isComplete, receivingSinceNs);
            senderId = HardState.NONE;
        }
    }

    private void requireSpaceForAll() throws IOException {
        byte[] header = receiver.header();
        if (header != null) {
            receiver.requireSpace(MembershipCodec.databaseSizeBytes(header));
        }
    }

    private ReceivedSnapshot finish(SnapshotMeta meta) throws IOException {
        byte[] header = receiver.header();
        receivedLineage = header == null
                ? Lineage.UNKNOWN
                : Lineage.decode(header, MembershipCodec.endOffset(header)).orElse(Lineage.UNKNOWN);
        ReceivedSnapshot complete = receiver.finish();
        if (complete.applied().index() != meta.index() || complete.applied().term() != meta.term()) {
            throw new SnapshotException(
                    "is that of entry " + complete.applied().index() + ", not of entry " + meta.index());
        }
        return complete;
    }

    private void discardReceived() {
        received = null;
        isReceiving = false;
        endTransfer(false);
        try {
            receiver.discard();
        } catch (IOException e) {
            LOG.warn("cannot delete an unfinished snapshot: {}", e.toString());
        }
    }

    /** Replaces state machine and log by the snapshot whose last chunk was stored, unless it was deleted since. */
    public void install(SnapshotMeta meta) {
        executor.execute(() -> {
            ReceivedSnapshot snapshot = received;
            if (snapshot == null || !lineage.saveForSnapshot(meta, receivedLineage)) {
                discardReceived();
                report(new Input.SnapshotRestoreFailed(meta));
                return;
            }
            isReceiving = false; // its file now belongs to the state machine
            received = null;
            applier.execute(() -> install(snapshot, meta));
        });
    }

    private void install(ReceivedSnapshot snapshot, SnapshotMeta meta) {
        LOG.atInfo().addKeyValue("snapshot-index", meta.index()).log("applying snapshot from the leader");
        metrics.install(() -> applier.installSnapshot(snapshot, meta));
        wal.resetTo(meta, () -> executor.execute(() -> report(new Input.SnapshotRestored(meta))));
    }

    // ---- both

    private void scheduleCleanUp() {
        if (!isCleanUpScheduled) {
            isCleanUpScheduled = true;
            timers.after(CLEAN_UP_INTERVAL, this::cleanUp);
        }
    }

    /** Ends transfers whose other side is gone. */
    private void cleanUp() {
        isCleanUpScheduled = false;
        long nowNs = clock.nowNs();
        for (Map.Entry<Long, OutgoingSnapshot> each : new TreeMap<>(outgoing).entrySet()) {
            long matchIndex = state.raftStatus().matchIndexes().getOrDefault(each.getKey(), Long.MAX_VALUE);
            boolean isNeeded = matchIndex < each.getValue().index();
            if (nowNs - each.getValue().lastReadNs() >= (isNeeded ? RETENTION_NS : CLEAN_UP_INTERVAL.toNanos())) {
                close(each.getKey());
            }
        }
        if (isReceiving && nowNs - lastChunkNs >= RECEIVING_IDLE_NS_MAX) {
            discardReceived();
        }
        if (isReceiving || !outgoing.isEmpty()) {
            scheduleCleanUp();
        }
    }

    /** Ends the worker. Completes when it uses no file any more. */
    public CompletionStage<Void> close() {
        CompletableFuture<Void> closed = CompletableFuture.runAsync(
                () -> {
                    List.copyOf(outgoing.keySet()).forEach(this::close);
                    receiver.close();
                },
                executor);
        executor.shutDown();
        return closed;
    }
}
