package dev.binnacle.replication.snapshot;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.apply.ApplyObserver;
import dev.binnacle.replication.apply.ContractException;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the log each time a number of entries, or of bytes, was applied. It waits until the database has them
 * durably, marks the position in the write-ahead log, and lets the core drop older entries. The database itself is the
 * snapshot (Raft §7); it is streamed to a follower that needs one.
 */
final class LogCompactor implements ApplyObserver {
    private static final Logger LOG = LoggerFactory.getLogger(LogCompactor.class);
    private static final int KEPT_INTERVAL_COUNT = 16;
    private static final int DEFAULT_INTERVAL_COUNT = 10_000;
    private static final long PAUSE_NS = 5_000_000_000L;
    private static final long FULL_DISK_INTERVAL_BYTES = 4L << 20;

    private final Clock clock;
    private final ApplyAgent<?> applier;
    private final WalAgent wal;
    private final ConsensusInbox consensus;
    private final CompactionPolicy policy;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final Deque<Long> lastIndexes = new ArrayDeque<>(); // of the last compactions, oldest first
    private long lastIndex;
    private long lastWrittenBytes;
    private long emptiedAtWrittenBytes = -FULL_DISK_INTERVAL_BYTES;
    private long lastNs;

    /**
     * When to compact, and how much.
     *
     * @param intervalCount entries between two compactions ({@code --snapshot-count})
     * @param intervalSizeBytes bytes of the log between two compactions
     * @param catchUpCount newest entries that are kept for slow followers ({@code --snapshot-catchup-entries}), at most
     *     those of the last 16 intervals
     * @param retainedAfterIndex the entries after this index are also kept
     * @param hasAmpleDiskSpace if not, the log is compacted more often, and keeps nothing for slow followers
     * @param saveLineage tells whether the log may lose the first entry of that term
     */
    record CompactionPolicy(
            long intervalCount,
            long intervalSizeBytes,
            long catchUpCount,
            LongSupplier retainedAfterIndex,
            BooleanSupplier hasAmpleDiskSpace,
            LongFunction<CompletionStage<Boolean>> saveLineage) {}

    /** @param recovered log of this member at its start */
    LogCompactor(
            Clock clock,
            ApplyAgent<?> applier,
            WalAgent wal,
            ConsensusInbox consensus,
            RecoveredLog recovered,
            CompactionPolicy policy) {
        this.clock = clock;
        this.applier = applier;
        this.wal = wal;
        this.consensus = consensus;
        this.lastIndex = recovered.snapshot().index();
        this.lastWrittenBytes =
                -recovered.entries().stream().mapToLong(Entry::sizeBytes).sum();
        this.lastNs = clock.nowNs() - PAUSE_NS;
        this.policy = policy;
    }

    /** After a snapshot the log starts at its index. */
    @Override
    public void snapshotInstalled(AppliedState applied) {
        lastIndex = applied.index();
        lastWrittenBytes = wal.writtenBytes();
        lastIndexes.clear();
    }

    @Override
    public void published(AppliedState applied) {
        boolean needsRoom = wal.writtenBytes() - emptiedAtWrittenBytes >= FULL_DISK_INTERVAL_BYTES
                && !policy.hasAmpleDiskSpace.getAsBoolean();
        boolean isDue = needsRoom
                || (applied.index() - lastIndex >= policy.intervalCount && !isTooSoon())
                || wal.writtenBytes() - lastWrittenBytes >= policy.intervalSizeBytes;
        if (isDue && applied.index() > lastIndex && isRunning.compareAndSet(false, true)) {
            long keptAfterIndex = keptAfterIndex(applied.index());
            long throughIndex = needsRoom ? applied.index() : keptAfterIndex;
            emptiedAtWrittenBytes = needsRoom ? wal.writtenBytes() : emptiedAtWrittenBytes;
            lastIndex = applied.index();
            lastWrittenBytes = wal.writtenBytes();
            lastNs = clock.nowNs();
            SnapshotMeta meta =
                    new SnapshotMeta(lastIndex, applied.term(), MembershipCodec.membershipOf(applied.members()));
            Invariant.check(throughIndex <= meta.index(), "the log keeps the entries after its snapshot");
            CompletionStage<Long> flushed = applier.database().flushAsync();
            CompletableFuture<Boolean> saved =
                    policy.saveLineage.apply(meta.term()).toCompletableFuture();
            flushed.thenCombine(saved, (index, done) -> index).whenComplete((flushedIndex, failure) -> {
                if (failure == null && flushedIndex < meta.index()) {
                    applier.execute(() -> {
                        throw new ContractException("a flush has ended at entry " + flushedIndex + ", although entry "
                                + meta.index() + " was applied before it");
                    });
                } else if (failure == null && saved.getNow(false)) {
                    compactLog(meta, throughIndex);
                }
                isRunning.set(false); // MemberRun stops the member when the disk fails
            });
        }
    }

    /**
     * Many small writes reach the default count several times a second. Each flush would then leave small files, which
     * the database must merge again. A lower count is a wish of the operator, and is followed exactly.
     */
    private boolean isTooSoon() {
        return policy.intervalCount >= DEFAULT_INTERVAL_COUNT && clock.nowNs() - lastNs < PAUSE_NS;
    }

    /** A slow follower finds the entries after this index in the log. */
    private long keptAfterIndex(long index) {
        lastIndexes.add(lastIndex);
        if (lastIndexes.size() > KEPT_INTERVAL_COUNT) {
            lastIndexes.remove();
        }
        return Math.max(index - policy.catchUpCount, lastIndexes.element());
    }

    private void compactLog(SnapshotMeta meta, long keptAfterIndex) {
        long compactThrough = Math.max(0, Math.min(keptAfterIndex, policy.retainedAfterIndex.getAsLong()));
        wal.recordSnapshot(meta, compactThrough);
        consensus.offerInput(new Input.SnapshotTaken(meta, compactThrough));
        LOG.atInfo()
                .addKeyValue("snapshot-index", meta.index())
                .addKeyValue("snapshot-term", meta.term())
                .log("saved snapshot");
    }
}
