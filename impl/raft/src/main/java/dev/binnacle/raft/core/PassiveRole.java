package dev.binnacle.raft.core;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.log.RaftLog;
import java.util.List;

/** A member that replicates a leader's log (Raft §5.3, §7), as a voter or as a learner. */
abstract sealed class PassiveRole extends RaftRole permits Follower, Learner {
    /**
     * A forwarded proposal counts as waiting for so many election timeouts. That is less than a leader waits for a
     * commit, so one lost proposal deposes no leader, but a second one does.
     */
    private static final int FORWARD_TIMEOUT_COUNT = 4;

    private final FollowerReads reads;
    private boolean isLeaderConnectionLost; // until the next message from the leader

    // Up to here the log is known to match the leader's. Every later leader has all committed entries (Raft §5.4.3).
    private long matchedIndex;
    private long ackedIndex;
    private boolean isReplyPending;
    private long readRound;

    // Set from a forwarded proposal until the next new entry, or until the newest proposal is given up.
    private boolean hasForwarded;
    // Since the oldest and the newest of these proposals, or since data was last under way to the leader.
    private long forwardedTicks;
    private long newestForwardTicks;

    PassiveRole(RaftNode node) {
        super(node);
        this.reads = new FollowerReads(node);
        this.matchedIndex = node.log().commitIndex();
    }

    /** No leader was heard for a whole election timeout. */
    abstract void onElectionTimeout();

    @Override
    final void enter() {}

    @Override
    final void leave() {
        reads.failAll(Output.RejectionReason.LEADER_CHANGED);
    }

    @Override
    final void onTick() {
        reads.onTick();
        forwardedTicks++;
        newestForwardTicks++;
        hasForwarded &= newestForwardTicks
                < (long) FORWARD_TIMEOUT_COUNT * node.config().timing().electionTicks();
        node.countTick();
        // A sole voter has no other member that could lead.
        if (node.electionTimer().isExpired() || node.isSoleVoter()) {
            onElectionTimeout();
        }
    }

    @Override
    final void onPersisted() {
        boolean hasAdvanced = durableMatch() > ackedIndex;
        if (hasLeader() && (isReplyPending || hasAdvanced) && node.isHardStateDurable()) {
            acknowledge();
        }
    }

    @Override
    final boolean isInLease() {
        return hasLeader() && !isLeaderConnectionLost && node.electionTimer().isWithinMinimumTimeout();
    }

    @Override
    final void propose(List<byte[]> payloads) {
        if (hasLeader()) {
            forward(payloads);
        } else {
            node.emit(new Output.ProposalsDropped(payloads, node.rejectionWithoutLeader()));
        }
    }

    /** After a change of leader many proposals may wait, too many for one message. */
    private void forward(List<byte[]> payloads) {
        forwardedTicks = hasForwarded ? forwardedTicks : 0;
        newestForwardTicks = 0;
        hasForwarded = true;
        int sizeBytesMax = node.config().limits().appendSizeBytesMax();
        int from = 0;
        while (from < payloads.size()) {
            int to = from + 1;
            long sizeBytes = payloads.get(from).length;
            while (to < payloads.size() && sizeBytes + payloads.get(to).length <= sizeBytesMax) {
                sizeBytes += payloads.get(to).length;
                to++;
            }
            node.send(new Message.ForwardedProposals(headerToLeader(), List.copyOf(payloads.subList(from, to))));
            from = to;
        }
    }

    @Override
    final void propose(ConfigurationChange change) {
        if (hasLeader()) {
            node.send(new Message.ForwardedChange(headerToLeader(), change));
        } else {
            node.emit(new Output.ChangeDropped(change, node.rejectionWithoutLeader()));
        }
    }

    @Override
    final void requestRead(long readId) {
        if (hasLeader()) {
            reads.add(readId);
        } else {
            node.emit(new Output.ReadFailed(readId, node.rejectionWithoutLeader()));
        }
    }

    @Override
    final void transferLeadershipTo(long transfereeId) {}

    @Override
    final void onEntriesRead(Input.EntriesRead input) {}

    @Override
    final void onSnapshotChunkRead(Input.SnapshotChunkRead input) {}

    @Override
    final void onSnapshotUnavailable(long followerId) {}

    /**
     * A crashed leader loses its connections long before the election timeout. Its lease then no longer counts, and
     * this member starts a pre-vote soon, at a random time to avoid split votes (Raft §5.2). If only this connection
     * broke, the other members still respect the leader's lease and reject the pre-vote (thesis §9.6). The leader's
     * next message restores the normal timeout.
     */
    @Override
    final void onUnreachable(long memberId) {
        if (hasLeader() && memberId == node.leaderId()) {
            isLeaderConnectionLost = true;
            node.electionTimer().expireSoon();
        }
    }

    @Override
    final void onReceiving(long memberId) {
        if (memberId == node.leaderId()) {
            forwardedTicks = 0;
            newestForwardTicks = 0;
        }
    }

    /** spec: Raft!ReceiveAppend, Raft!ReceiveRound. */
    @Override
    public final void onAppendRequest(Message.AppendRequest request) {
        if (!hasLeader()) {
            node.becomeFollower(request.term(), request.from(), "heard from the leader");
            node.role().onAppendRequest(request);
            return;
        }
        if (refuses(request.header(), contradictsCommitted(request))) {
            return;
        }
        onLeaderContact();
        boolean isNewRound = request.readRound() > readRound;
        readRound = Math.max(readRound, request.readRound());
        // A log that is about to be replaced by a snapshot accepts no entries,
        // but the reply shows that the member is alive.
        if (!node.incomingSnapshot().isRestoring() && !append(request)) {
            reject(request);
            return;
        }
        // A heartbeat is acknowledged at once with the durable index,
        // so that a slow disk does not look like a lost member.
        boolean isReady = request.entries().isEmpty()
                || lastIndexOf(request) <= node.log().durableIndex();
        if (!node.isHardStateDurable()) {
            isReplyPending = true;
            if (isReady && node.isVoteDurable()) {
                sendAcknowledgement(0); // a round would tell a removed leader that its removal is durable here
            }
        } else if (isReady || isNewRound || node.incomingSnapshot().isRestoring()) {
            acknowledge();
        }
    }

    /** spec: Raft!HandleAppendEntries. Returns false if the previous entry does not match (Raft §5.3). */
    private boolean append(Message.AppendRequest request) {
        RaftLog log = node.log();
        if (node.isUninitialized()) {
            return false;
        }
        boolean startsInSnapshot = request.previousIndex() < log.baseIndex();
        if (!startsInSnapshot && !log.matches(request.previousIndex(), request.previousTerm())) {
            return false;
        }
        for (Entry entry : request.entries()) {
            if (entry.index() <= log.baseIndex() || log.matches(entry.index(), entry.term())) {
                continue; // keep matching entries, even if a delayed request ends before them
            }
            if (entry.index() <= log.lastIndex()) {
                node.truncateFrom(entry.index());
            }
            log.append(entry);
        }
        // Committed entries always match; other entries match only as far as this request has shown.
        matchThrough(lastIndexOf(request));
        node.commitThrough(Math.min(request.commitIndex(), matchedIndex));
        return true;
    }

    /**
     * The reply has the highest index at which the logs may still match, so that the leader can skip a whole term (Raft
     * §5.3). A rejection of index 0, which is in every log, requests a snapshot.
     */
    private void reject(Message.AppendRequest request) {
        RaftLog log = node.log();
        if (node.isUninitialized()) {
            long waiting = node.incomingSnapshot().isWaitingForDisk() ? Message.AppendReply.WAITING_FOR_DISK : 0;
            node.send(new Message.AppendReply(headerToLeader(), false, 0, waiting, 0, readRound));
            return;
        }
        long hintIndex = log.highestWithTermAtMost(request.previousIndex(), request.previousTerm());
        node.send(new Message.AppendReply(
                headerToLeader(), false, request.previousIndex(), hintIndex, log.termAt(hintIndex), readRound));
    }

    /** spec: Raft!AckOf. Reports the durable index to the leader. One reply answers all requests of this term. */
    private void acknowledge() {
        isReplyPending = false;
        sendAcknowledgement(readRound);
    }

    private void sendAcknowledgement(long round) {
        ackedIndex = durableMatch();
        boolean isWaitingForDisk =
                ackedIndex < matchedIndex || node.incomingSnapshot().isWaitingForDisk();
        boolean hasWaitingProposals =
                hasForwarded && forwardedTicks >= node.config().timing().electionTicks();
        node.send(new Message.AppendReply(
                headerToLeader(),
                true,
                ackedIndex,
                isWaitingForDisk ? Message.AppendReply.WAITING_FOR_DISK : 0,
                hasWaitingProposals ? Message.AppendReply.PROPOSALS_WAIT : 0,
                round));
    }

    private void matchThrough(long index) {
        if (index > matchedIndex) {
            matchedIndex = index;
            hasForwarded = false;
        }
    }

    private long durableMatch() {
        return Math.min(matchedIndex, node.log().durableIndex());
    }

    private static long lastIndexOf(Message.AppendRequest request) {
        return request.previousIndex() + request.entries().size();
    }

    @Override
    public final void onAckedIndexNotice(Message.AckedIndexNotice message) {
        if (node.log().lastIndex() < message.ackedIndex()) {
            node.stopForLostLog(message.ackedIndex());
        }
    }

    @Override
    public final void onSnapshotChunk(Message.SnapshotChunk chunk) {
        if (!hasLeader()) {
            node.becomeFollower(chunk.term(), chunk.from(), "heard from the leader");
            node.role().onSnapshotChunk(chunk);
            return;
        }
        SnapshotMeta meta = chunk.meta();
        if (refuses(chunk.header(), node.log().contradictsCommitted(meta.index(), meta.term()))) {
            return;
        }
        onLeaderContact();
        if (node.incomingSnapshot().isInLog(meta)) {
            // The leader gets the position and continues with entries.
            matchThrough(meta.index());
            node.commitThrough(meta.index());
            isReplyPending = true;
            onPersisted();
        } else {
            node.incomingSnapshot().onChunk(chunk);
        }
    }

    @Override
    final void onRestored(long snapshotIndex) {
        matchThrough(snapshotIndex);
    }

    @Override
    public final void onReadIndexReply(Message.ReadIndexReply reply) {
        reads.onReply(reply);
    }

    @Override
    public final void onReadIndexRequest(Message.ReadIndexRequest request) {
        node.rejectRead(request);
    }

    // The remaining messages concern a leader or a candidate, so followers and learners ignore them.

    @Override
    public final void onVoteReply(Message.VoteReply reply) {}

    @Override
    public final void onAppendReply(Message.AppendReply reply) {}

    @Override
    public final void onSnapshotReply(Message.SnapshotReply reply) {}

    @Override
    public final void onForwardedProposals(Message.ForwardedProposals message) {}

    @Override
    public final void onForwardedChange(Message.ForwardedChange message) {}

    /** Reports a message of a leader if it is impossible. */
    private boolean refuses(Message.Header header, boolean contradictsCommitted) {
        boolean isSecondLeader = header.from() != node.leaderId();
        if (isSecondLeader) {
            node.reportImpossible(header, Output.Contradiction.SECOND_LEADER);
        } else if (contradictsCommitted) {
            node.reportImpossible(header, Output.Contradiction.COMMITTED_ENTRY_DIFFERS);
        }
        return isSecondLeader || contradictsCommitted;
    }

    private boolean contradictsCommitted(Message.AppendRequest request) {
        for (Entry sent : request.entries()) {
            if (node.log().contradictsCommitted(sent.index(), sent.term())) {
                return true;
            }
        }
        return node.log().contradictsCommitted(request.previousIndex(), request.previousTerm());
    }

    private void onLeaderContact() {
        isLeaderConnectionLost = false;
        node.electionTimer().restart();
    }

    private boolean hasLeader() {
        return node.leaderId() != HardState.NONE;
    }

    private Message.Header headerToLeader() {
        return node.headerTo(node.leaderId());
    }
}
