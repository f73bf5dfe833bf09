package dev.binnacle.raft.core;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.log.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Decides on vote requests. Learners and members outside the known membership vote as well: the candidate may know a
 * newer configuration in which they are voters, and without their votes it might have no majority.
 */
final class VoteHandler {
    private final RaftNode node;

    // The vote granted in this term, sent once it is durable.
    private Message.@Nullable VoteReply pendingGrant;

    VoteHandler(RaftNode node) {
        this.node = node;
    }

    boolean hasPendingGrant() {
        return pendingGrant != null;
    }

    void onTermChanged() {
        pendingGrant = null;
    }

    /** Raft §5.2 and §5.4.1. {@code request.term()} is the current term, or higher if {@code isPreVote}. */
    void onVoteRequest(Message.VoteRequest request) {
        boolean isGranted = canVoteFor(request) && node.log().isUpToDate(request.lastIndex(), request.lastTerm());
        if (!isGranted) {
            reject(request);
        } else if (request.isPreVote()) {
            // spec: Raft!GrantPreVote. A granted pre-vote has the requested term.
            // The current term would look like a rejection.
            var header = new Message.Header(request.term(), node.id(), request.from());
            node.send(reply(header, true, true));
            yieldTo(request.from());
        } else {
            grantVote(request.from());
        }
    }

    /**
     * On a long round trip, the pre-votes of two members often cross. Both would win them, and then split the votes. So
     * the member with the lower id ends its own campaign.
     */
    private void yieldTo(long rivalId) {
        if (node.role() instanceof PreCandidate && node.id() < rivalId) {
            node.becomeFollower(node.term(), HardState.NONE, "another member campaigns at the same time");
        }
    }

    /** Rejects with the current term, so that a candidate of an older term can update. */
    void reject(Message.VoteRequest request) {
        node.send(reply(node.headerTo(request.from()), false, request.isPreVote()));
    }

    void onPersisted() {
        if (pendingGrant != null && node.isHardStateDurable()) {
            Message.VoteReply grant = pendingGrant;
            pendingGrant = null;
            node.send(grant);
        }
    }

    private boolean canVoteFor(Message.VoteRequest request) {
        if (request.term() > node.term()) {
            // This is a pre-vote for a later term, in which this member has not voted yet.
            return !node.isElectionWaitingForDisk();
        }
        long votedFor = node.votedFor();
        return votedFor == request.from() || (votedFor == HardState.NONE && node.leaderId() == HardState.NONE);
    }

    /** spec: Raft!GrantVote. */
    private void grantVote(long candidateId) {
        if (node.votedFor() == HardState.NONE) {
            node.electionTimer().restart(); // only once, because a candidate that hears nothing asks for ever
        }
        node.voteFor(candidateId);
        pendingGrant = reply(node.headerTo(candidateId), true, false);
        onPersisted();
    }

    /**
     * A granted pre-vote leaves the candidate in its own term. If this member's term is later, its commit index is left
     * out: it may have been learned in that term, and a member must not know commits of a later term than its own.
     */
    private Message.VoteReply reply(Message.Header header, boolean isGranted, boolean isPreVote) {
        if (isGranted && isPreVote && node.term() == header.term()) {
            return new Message.VoteReply(header, true, true, 0, 0);
        }
        RaftLog log = node.log();
        return new Message.VoteReply(header, isGranted, isPreVote, log.commitIndex(), log.termAt(log.commitIndex()));
    }
}
