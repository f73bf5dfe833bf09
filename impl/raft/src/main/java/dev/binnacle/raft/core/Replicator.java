package dev.binnacle.raft.core;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.log.RaftLog;
import java.util.List;

/**
 * Replicates the leader's log to one other member: with entries (Raft §5.3) or, for compacted entries, with a snapshot
 * (§7).
 */
final class Replicator {
    private final RaftNode node;
    private final RaftConfig.Limits limits;
    private long newestChangeIndex; // newest membership change that this leader appended

    Replicator(RaftNode node) {
        this.node = node;
        this.limits = node.config().limits();
    }

    /**
     * Entries after a membership change are sent only once the change is committed, together with the new commit index.
     * Otherwise the member that the change makes a voter could have the longest log when this leader crashes, and not
     * know that it may campaign.
     */
    void pauseAfter(long index) {
        newestChangeIndex = index;
    }

    private long lastSendableIndex() {
        RaftLog log = node.log();
        return newestChangeIndex > log.commitIndex() ? newestChangeIndex : log.lastIndex();
    }

    /** Sends the entries that the member needs and may get now. Without any, sends a new commit index or read round. */
    void replicate(FollowerProgress progress, long readRound) {
        RaftLog log = node.log();
        long lastIndex = lastSendableIndex();
        while (progress.nextIndex() <= lastIndex && progress.canSend() && hasRoomInFlight(progress)) {
            if (progress.nextIndex() <= log.baseIndex()) {
                progress.startSnapshot();
                requestChunk(progress);
                return;
            }
            if (log.isInMemory(progress.nextIndex())) {
                sendEntries(
                        progress,
                        log.entriesUpToSize(progress.nextIndex(), lastIndex, limits.appendSizeBytesMax()),
                        readRound);
            } else {
                progress.startReading();
                node.emit(new Output.ReadEntries(
                        progress.memberId, progress.nextIndex(), log.releasedIndex(), limits.appendSizeBytesMax()));
            }
        }
        boolean hasNewCommitIndex =
                progress.phase() == FollowerProgress.Phase.REPLICATE && progress.sentCommitIndex < log.commitIndex();
        if (hasNewCommitIndex || progress.sentRound < readRound) {
            sendHeartbeat(progress, readRound);
        }
    }

    private boolean hasRoomInFlight(FollowerProgress progress) {
        return progress.phase() != FollowerProgress.Phase.REPLICATE
                || node.log().sizeBytesBetween(progress.matchIndex(), progress.nextIndex() - 1)
                        < limits.inflightSizeBytesMax();
    }

    private void sendEntries(FollowerProgress progress, List<Entry> entries, long readRound) {
        send(progress, entries, readRound);
        progress.onSent(progress.nextIndex() + entries.size() - 1);
    }

    /** If the log on disk cannot be read, the member gets a snapshot, which does not need it. */
    void onEntriesRead(FollowerProgress progress, Input.EntriesRead read, long readRound) {
        boolean isNeeded = progress.onRead(read.fromIndex());
        if (isNeeded && areInLog(read)) {
            sendEntries(progress, read.entries(), readRound);
        } else if (isNeeded) {
            progress.startSnapshot();
            requestChunk(progress);
        }
        replicate(progress, readRound);
    }

    /** A compaction during the read may have removed the entry before them, which the request must name. */
    private boolean areInLog(Input.EntriesRead read) {
        long index = read.fromIndex();
        for (Entry entry : read.entries()) {
            if (entry.index() != index
                    || !node.log().contains(index)
                    || !node.log().matches(index, entry.term())) {
                return false;
            }
            index++;
        }
        return index > read.fromIndex();
    }

    /** A request without entries. It also detects lost requests, because the member then rejects it. */
    void sendHeartbeat(FollowerProgress progress, long readRound) {
        boolean isBehindLog = progress.nextIndex() - 1 < node.log().baseIndex();
        if (isBehindLog && progress.phase() == FollowerProgress.Phase.REPLICATE) {
            // The previous entry is compacted, so a lost request would not be detected:
            // restart from the last known match.
            progress.probeFrom(progress.matchIndex() + 1);
        }
        send(progress, List.of(), readRound);
    }

    private void send(FollowerProgress progress, List<Entry> entries, long readRound) {
        RaftLog log = node.log();
        long previousIndex = progress.nextIndex() - 1;
        if (progress.phase() == FollowerProgress.Phase.SNAPSHOT || previousIndex < log.baseIndex()) {
            // Index 0 matches every log. The request only shows that the leader is active.
            previousIndex = 0;
        }
        long previousTerm = previousIndex == 0 ? 0 : log.termAt(previousIndex);
        progress.sentCommitIndex = log.commitIndex();
        progress.sentRound = readRound;
        node.send(new Message.AppendRequest(
                node.headerTo(progress.memberId), previousIndex, previousTerm, entries, log.commitIndex(), readRound));
    }

    /**
     * Goes back by whole terms to the last entry here that can match the hint (Raft §5.3, last paragraph), but never
     * behind an entry that the follower acknowledged in this term. A follower without such an entry has lost confirmed
     * data. Sending it again silently would leave its earlier acknowledgements counted.
     */
    void onRejected(FollowerProgress progress, Message.AppendReply reply) {
        boolean needsSnapshot = reply.index() == 0;
        if (reply.index() <= progress.matchIndex() && progress.matchIndex() > 0) {
            node.send(new Message.AckedIndexNotice(node.headerTo(progress.memberId), progress.matchIndex()));
        } else if (needsSnapshot && progress.phase() != FollowerProgress.Phase.SNAPSHOT) {
            progress.startSnapshot();
            requestChunk(progress);
        } else if (progress.isCurrentRejection(reply.index())) {
            long lastCommonIndex = node.log().highestWithTermAtMost(reply.hintIndex(), reply.hintTerm());
            progress.probeFrom(Math.min(lastCommonIndex, reply.index() - 1) + 1);
        }
    }

    /**
     * Repeats the last chunk when it has been neither under way nor answered for an election timeout: the chunk, its
     * reply or the connection is lost.
     */
    void onTick(FollowerProgress progress) {
        if (progress.phase() != FollowerProgress.Phase.SNAPSHOT || progress.isReadingChunk) {
            return;
        }
        progress.idleTicks = progress.isWaitingForDisk ? 0 : progress.idleTicks + 1;
        if (progress.isRecentlyActive
                && progress.idleTicks >= node.config().timing().electionTicks()) {
            requestChunk(progress);
        }
    }

    void onChunkRead(FollowerProgress progress, Input.SnapshotChunkRead chunk) {
        if (progress.phase() != FollowerProgress.Phase.SNAPSHOT || !progress.isReadingChunk) {
            return;
        }
        progress.isReadingChunk = false;
        progress.idleTicks = 0;
        if (chunk.meta().index() == 0) {
            return; // nothing was applied yet; onTick repeats the request
        }
        progress.snapshotIndex = chunk.meta().index();
        progress.snapshotOffset = chunk.offset();
        progress.snapshotEndOffset = chunk.isLast() ? chunk.offset() + chunk.bytes().length : FollowerProgress.NO_END;
        node.send(new Message.SnapshotChunk(
                node.headerTo(progress.memberId), chunk.meta(), chunk.offset(), chunk.bytes(), chunk.isLast()));
    }

    void onSnapshotReply(FollowerProgress progress, Message.SnapshotReply reply) {
        boolean isCurrent =
                progress.phase() == FollowerProgress.Phase.SNAPSHOT && reply.snapshotIndex() == progress.snapshotIndex;
        if (!isCurrent || progress.isReadingChunk) {
            return;
        }
        progress.idleTicks = 0;
        // A reply with the offset just sent is a delayed earlier one.
        // After the last chunk the member is restoring the snapshot.
        if (reply.nextOffset() != progress.snapshotOffset && reply.nextOffset() != progress.snapshotEndOffset) {
            progress.snapshotOffset = reply.nextOffset();
            requestChunk(progress);
        }
    }

    private void requestChunk(FollowerProgress progress) {
        progress.isReadingChunk = true;
        progress.idleTicks = 0;
        node.emit(new Output.ReadSnapshotChunk(
                progress.memberId,
                progress.snapshotIndex,
                progress.snapshotOffset,
                limits.snapshotChunkSizeBytesMax()));
    }
}
