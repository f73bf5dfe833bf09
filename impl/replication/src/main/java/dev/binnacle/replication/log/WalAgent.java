package dev.binnacle.replication.log;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.wal.log.EntryBatch;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.util.List;

/**
 * Owns the write-ahead log. It appends everything in its inbox and then syncs the disk once (group commit).
 * It publishes the newest durable persist id, which the consensus agent reads.
 */
public final class WalAgent implements Agent {

    private static final int BATCH_COUNT_MAX = 1024;

    private final WriteAheadLog log;
    private final WalInbox inbox;
    private final WakeupSignal consensusSignal;
    private final WalMetrics metrics;
    private final boolean isSynced;

    private volatile long persistedId; // written by this agent

    // owned by this agent
    private long appendedId;
    private boolean needsSync;
    private long syncStartNs;
    private boolean hasUncommittedGroup;
    private long term;
    private long votedFor;
    private long changeIndex; // of a change of the membership whose commitment may not be durable yet

    /**
     * @param hardState that was recovered from the log
     * @param isSynced whether to wait for the disk: not with {@code --unsafe-no-fsync}
     */
    public WalAgent(
            WriteAheadLog log,
            HardState hardState,
            WalInbox inbox,
            WakeupSignal consensusSignal,
            WalMetrics metrics,
            boolean isSynced) {
        this.log = log;
        this.inbox = inbox;
        this.consensusSignal = consensusSignal;
        this.metrics = metrics;
        this.isSynced = isSynced;
        this.term = hardState.term();
        this.votedFor = hardState.votedFor();
        this.changeIndex = hardState.commitIndex() + 1;
    }

    /** Consensus agent only. The core limits the size of the entries that are not yet durable and applied. */
    public void persist(Output.Persist persist) {
        metrics.recordHandOff(inbox.addWrite(persist));
    }

    /**
     * The state machine holds {@code snapshot} durably; files whose entries all end at or before
     * {@code compactThroughIndex} may go.
     */
    public void recordSnapshot(SnapshotMeta snapshot, long compactThroughIndex) {
        inbox.addTask(() -> log.recordSnapshot(snapshot, compactThroughIndex));
    }

    /**
     * Replaces the log by an empty one that starts after {@code snapshot}; then runs {@code onReset} on the thread of
     * this agent.
     */
    public void resetTo(SnapshotMeta snapshot, Runnable onReset) {
        inbox.addTask(() -> {
            log.resetTo(snapshot);
            metrics.resetEnd(snapshot.term(), snapshot.index());
            onReset.run();
        });
    }

    /** Any thread. Returns the entries that the request asks for, or none if the log no longer has them. */
    public List<Entry> read(Output.ReadEntries request) throws IOException {
        return log.read(request.fromIndex(), request.throughIndex(), request.sizeBytesMax());
    }

    /** Any thread. Returns the size of the log written since the start of this member. */
    public long writtenBytes() {
        return log.writtenBytes();
    }

    public WalMetrics metrics() {
        return metrics;
    }

    /** Everything up to this persist id is durable. */
    public long persistedId() {
        return persistedId;
    }

    @Override
    public int doWork() {
        int workCount = appendGroup();
        if (workCount > 0) {
            commitGroup();
        }
        return workCount;
    }

    /**
     * The first half of a round: appends what waits in the inbox, and returns the number of these items. The simulation
     * lets the time of a slow sync pass between the two halves.
     */
    public int appendGroup() {
        if (hasUncommittedGroup) {
            return 0; // the inbox has dropped the failed write, and a later id would report it as durable
        }
        hasUncommittedGroup = true; // stays set if anything throws before the group is committed
        int workCount = inbox.drain(this::append, BATCH_COUNT_MAX);
        hasUncommittedGroup = workCount > 0;
        syncStartNs = needsSync() ? metrics.begin() : 0;
        return workCount;
    }

    /** Whether {@link #commitGroup} will wait for the disk. */
    public boolean needsSync() {
        return needsSync && isSynced;
    }

    private void append(LogWrite persist) {
        HardState hardState = persist.hardState();
        Invariant.check(persist.persistId() > appendedId, "writes reach the log in the order of their ids");
        Invariant.check(hardState == null || hardState.term() >= term, "the term in the log never decreases");
        long startNs = metrics.begin();
        log.append(hardState, persist.entries());
        metrics.recordAppend(startNs);
        EntryBatch entries = persist.entries();
        long sizeBytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            sizeBytes += Entry.OVERHEAD_BYTES + entries.payload(i).capacity();
            changeIndex = entries.kind(i) == EntryKind.CONFIGURATION ? entries.index(i) : changeIndex;
        }
        if (!entries.isEmpty()) {
            metrics.recordWrite(sizeBytes);
            metrics.recordAppended(entries.term(entries.size() - 1), entries.index(entries.size() - 1));
        }
        // Term and vote must be durable. The commit index may be lost: it is volatile in figure 2 of the Raft paper.
        boolean changesTermOrVote = hardState != null && (hardState.term() != term || hardState.votedFor() != votedFor);
        if (hardState != null) {
            term = hardState.term();
            votedFor = hardState.votedFor();
        }
        needsSync |= changesTermOrVote || !persist.entries().isEmpty();
        // A removed member ends, and may have been the only one who could say that its removal is committed.
        if (hardState != null && hardState.commitIndex() >= changeIndex) {
            changeIndex = Long.MAX_VALUE;
            needsSync = true;
        }
        appendedId = persist.persistId();
    }

    /** The second half of a round, after {@link #appendGroup} has found work. */
    public void commitGroup() {
        if (needsSync && isSynced) {
            log.force();
            metrics.recordSync(syncStartNs);
        } else if (persistedId != appendedId) {
            log.flush(); // what is acknowledged must still survive the end of this process
        }
        needsSync = false;
        metrics.recordDurable();
        hasUncommittedGroup = false;
        if (persistedId != appendedId) {
            persistedId = appendedId;
            consensusSignal.wake();
        }
    }

    @Override
    public void onClose() {
        try (log) {
            doWork();
        }
    }
}
