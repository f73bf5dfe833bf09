package dev.binnacle.raft.core;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.log.RaftLog;
import dev.binnacle.raft.quorum.Quorum;
import dev.binnacle.raft.quorum.VoteCount;
import java.util.List;

/** A member that requests votes, in a pre-vote (thesis §9.6) or in an election (Raft §5.2). It knows no leader. */
abstract sealed class CampaigningRole extends RaftRole permits PreCandidate, Candidate {
    private final VoteCount voteCount;
    private boolean hasRequestedVotes;

    CampaigningRole(RaftNode node) {
        super(node);
        this.voteCount = new VoteCount(node.membership().voters());
    }

    final boolean hasRequestedVotes() {
        return hasRequestedVotes;
    }

    final boolean hasMajorityAnswered() {
        return voteCount.hasMajorityAnswered();
    }

    /** The campaign is undecided after a whole election timeout. */
    abstract void onElectionTimeout();

    /** Whether this reply belongs to the current vote requests. */
    abstract boolean isCurrentReply(Message.VoteReply reply);

    /** A majority has granted its vote. */
    abstract void onElectionWon();

    final void requestVotes(long term, boolean isPreVote, boolean isTransfer) {
        hasRequestedVotes = true;
        RaftLog log = node.log();
        for (long voter : node.membership().voters()) {
            if (voter != node.id()) {
                var header = new Message.Header(term, node.id(), voter);
                node.send(new Message.VoteRequest(header, log.lastIndex(), log.lastTerm(), isPreVote, isTransfer));
            }
        }
    }

    final void countVote(long memberId, boolean isGranted) {
        Quorum.VoteResult result = voteCount.add(memberId, isGranted);
        if (result == Quorum.VoteResult.WON) {
            onElectionWon();
        } else if (result == Quorum.VoteResult.LOST) {
            node.becomeFollower(node.term(), HardState.NONE, "a majority rejected the request");
        }
    }

    @Override
    final void leave() {}

    @Override
    final void onTick() {
        node.countTick();
        if (node.electionTimer().isExpired()) {
            onElectionTimeout();
        }
    }

    @Override
    final void onMembershipChanged() {
        node.becomeFollower(node.term(), HardState.NONE, "the membership changed");
    }

    @Override
    final void onRestored(long snapshotIndex) {
        throw new AssertionError("a campaigning member restores no snapshot");
    }

    @Override
    final boolean isInLease() {
        return false;
    }

    @Override
    final void propose(List<byte[]> payloads) {
        node.emit(new Output.ProposalsDropped(payloads, Output.RejectionReason.NO_LEADER));
    }

    @Override
    final void propose(ConfigurationChange change) {
        node.emit(new Output.ChangeDropped(change, Output.RejectionReason.NO_LEADER));
    }

    @Override
    final void requestRead(long readId) {
        node.emit(new Output.ReadFailed(readId, Output.RejectionReason.NO_LEADER));
    }

    @Override
    final void transferLeadershipTo(long transfereeId) {}

    @Override
    final void onEntriesRead(Input.EntriesRead input) {}

    @Override
    final void onSnapshotChunkRead(Input.SnapshotChunkRead input) {}

    @Override
    final void onSnapshotUnavailable(long followerId) {}

    @Override
    final void onUnreachable(long memberId) {}

    @Override
    final void onReceiving(long memberId) {}

    /**
     * spec: Raft!LearnCommit. The reply may have a higher commit index than this member. If that commits a membership
     * change, the campaign is based on an outdated configuration and ends.
     */
    @Override
    public final void onVoteReply(Message.VoteReply reply) {
        if (node.log().contradictsCommitted(reply.commitIndex(), reply.commitTerm())) {
            node.reportImpossible(reply.header(), Output.Contradiction.COMMITTED_ENTRY_DIFFERS);
            return;
        }
        // A granted pre-vote may be from before a restart that lost the term. It then has commits of a later term.
        boolean isOfLaterTerm = reply.term() > node.term() + 1;
        if (!isOfLaterTerm
                && node.log().contains(reply.commitIndex())
                && node.log().matches(reply.commitIndex(), reply.commitTerm())) {
            node.commitThrough(reply.commitIndex());
        }
        if (!node.mayCampaign()) {
            node.becomeFollower(node.term(), HardState.NONE, "the membership changed");
        } else if (isCurrentReply(reply)) {
            countVote(reply.from(), reply.isGranted());
        }
    }

    /** Another member was elected in this term (Raft §5.2). */
    @Override
    public final void onAppendRequest(Message.AppendRequest request) {
        node.becomeFollower(request.term(), request.from(), "another member leads this term");
        node.role().onAppendRequest(request);
    }

    @Override
    public final void onSnapshotChunk(Message.SnapshotChunk chunk) {
        node.becomeFollower(chunk.term(), chunk.from(), "another member leads this term");
        node.role().onSnapshotChunk(chunk);
    }

    @Override
    public final void onReadIndexRequest(Message.ReadIndexRequest request) {
        node.rejectRead(request);
    }

    // The remaining messages concern a leader or its followers, so a campaigning member ignores them.

    @Override
    public final void onAppendReply(Message.AppendReply reply) {}

    @Override
    public final void onSnapshotReply(Message.SnapshotReply reply) {}

    @Override
    public final void onAckedIndexNotice(Message.AckedIndexNotice message) {}

    @Override
    public final void onTimeoutNow(Message.TimeoutNow message) {}

    @Override
    public final void onForwardedProposals(Message.ForwardedProposals message) {}

    @Override
    public final void onForwardedChange(Message.ForwardedChange message) {}

    @Override
    public final void onReadIndexReply(Message.ReadIndexReply reply) {}
}
