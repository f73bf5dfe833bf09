package dev.binnacle.raft.core;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;

/**
 * Reads that wait until the leader has confirmed its leadership (thesis §6.4). A round is one exchange with a majority.
 * It confirms leadership for every read that was waiting when it started; later reads share the next round.
 *
 * <p>spec: Raft!StartRead, Raft!FinishRead, Raft!ReadsLinearizable. The read index of a round is the commit index at
 * its start. A round starts only after an entry of this term is committed, because before that the leader may not know
 * all entries that its predecessors committed.
 */
final class LeaderReads {
    private final RaftNode node;
    private PendingReads inRound = new PendingReads();
    private PendingReads waiting = new PendingReads();
    private long newestRound;
    private long pendingRound;
    private long roundIndex;

    LeaderReads(RaftNode node) {
        this.node = node;
    }

    /** A follower repeats its request if it gets no reply; the duplicate is not added. */
    void add(long requesterId, long readId) {
        if (requesterId == node.id() || !waiting.contains(requesterId, readId)) {
            waiting.add(requesterId, readId);
        }
    }

    /**
     * A follower sends its request after its reads have started, so the term of the request confirms the leader just as
     * a reply in a round would. If the two members are a majority, no other member must be asked.
     */
    void answerWithoutRound(Message.ReadIndexRequest request) {
        node.send(new Message.ReadIndexReply(
                node.headerTo(request.from()), request.readId(), node.log().commitIndex()));
    }

    /** The newest round, sent with every AppendEntries. Rounds count from 1 in each term. */
    long newestRound() {
        return newestRound;
    }

    boolean isRoundPending() {
        return !inRound.isEmpty();
    }

    /**
     * Starts a round if reads are waiting and no round is pending. Returns whether one was started and must be sent.
     */
    boolean maybeStartRound(boolean hasCommittedInTerm) {
        if (!inRound.isEmpty() || waiting.isEmpty() || !hasCommittedInTerm) {
            return false;
        }
        PendingReads spare = inRound;
        inRound = waiting;
        waiting = spare;
        pendingRound = ++newestRound;
        roundIndex = node.log().commitIndex();
        return true;
    }

    /** Starts a round that serves no reads. A reply to it proves that the member got a request sent after this call. */
    long startRoundWithoutReads() {
        return ++newestRound;
    }

    /** A majority has replied to a request of {@code confirmedRound} or a later one. */
    void onConfirmed(long confirmedRound) {
        if (confirmedRound < pendingRound) {
            return;
        }
        for (int i = 0; i < inRound.count(); i++) {
            completeRead(inRound.requesterId(i), inRound.readId(i));
        }
        inRound.clear();
    }

    void failAll(Output.RejectionReason reason) {
        inRound.failLocal(node, reason);
        waiting.failLocal(node, reason);
    }

    private void completeRead(long requesterId, long readId) {
        if (requesterId == node.id()) {
            node.emit(new Output.ServeRead(readId, roundIndex));
        } else {
            node.send(new Message.ReadIndexReply(node.headerTo(requesterId), readId, roundIndex));
        }
    }
}
