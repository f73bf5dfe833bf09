package dev.binnacle.raft;

import java.util.List;

/** The messages between members. Every message has its term, sender and receiver. */
public sealed interface Message {
    Header header();

    /** Calls the method of {@code handler} for this kind of message. */
    void deliver(Handler handler);

    default long term() {
        return header().term();
    }

    default long from() {
        return header().from();
    }

    default long to() {
        return header().to();
    }

    /** Size of the payloads in bytes. The other fields are small. */
    default long payloadBytes() {
        return 0;
    }

    /**
     * RequestVote (Raft §5.2) and pre-vote (thesis §9.6). In a pre-vote, {@code term} is the term that the sender would
     * campaign in, and no receiver changes its state.
     *
     * @param isPreVote whether this is a pre-vote
     * @param isTransfer whether the leader started this election (thesis §3.10), so that members grant it despite a
     *     lease
     */
    record VoteRequest(Header header, long lastIndex, long lastTerm, boolean isPreVote, boolean isTransfer)
            implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onVoteRequest(this);
        }
    }

    /**
     * Reply to {@link VoteRequest}. It includes the sender's commit index, because a cluster whose configurations take
     * effect when applied can depend on it: the last remaining voter may not know that the other one, with a longer
     * log, has been removed. Without the commit index neither could be elected.
     *
     * @param commitIndex highest index the sender knows to be committed
     * @param commitTerm term of that entry
     */
    record VoteReply(Header header, boolean isGranted, boolean isPreVote, long commitIndex, long commitTerm)
            implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onVoteReply(this);
        }
    }

    /**
     * AppendEntries (Raft §5.3); a heartbeat if it has no entries.
     *
     * @param readRound newest ReadIndex round of the leader; the reply returns it (thesis §6.4)
     */
    record AppendRequest(
            Header header, long previousIndex, long previousTerm, List<Entry> entries, long commitIndex, long readRound)
            implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onAppendRequest(this);
        }

        @Override
        public long payloadBytes() {
            long sum = 0;
            for (Entry entry : entries) {
                sum += entry.sizeBytes();
            }
            return sum;
        }
    }

    /**
     * Reply to {@link AppendRequest}.
     *
     * @param isAccepted whether the previous entry matched
     * @param index if accepted: the highest index known to match and durable at the sender; if rejected: the previous
     *     index of the request, or 0 to request a snapshot (index 0 is in every log)
     * @param hintIndex if rejected: the highest index at which the logs may still match; if accepted, or in a request
     *     for a snapshot: {@link #WAITING_FOR_DISK} or 0
     * @param hintTerm if rejected: the sender's term at {@code hintIndex}; if accepted: {@link #PROPOSALS_WAIT} or 0
     */
    record AppendReply(Header header, boolean isAccepted, long index, long hintIndex, long hintTerm, long readRound)
            implements Message {
        /** The sender has received more than its disk has confirmed. */
        public static final long WAITING_FOR_DISK = 1;

        /** The sender has forwarded proposals, and no entry has followed. */
        public static final long PROPOSALS_WAIT = 1;

        public boolean hasWaitingProposals() {
            return isAccepted && hintTerm == PROPOSALS_WAIT;
        }

        public boolean isWaitingForDisk() {
            return (isAccepted || index == 0) && hintIndex == WAITING_FOR_DISK;
        }

        @Override
        public void deliver(Handler handler) {
            handler.onAppendReply(this);
        }
    }

    /** One chunk of InstallSnapshot (Raft §7). */
    record SnapshotChunk(Header header, SnapshotMeta meta, long offset, byte[] bytes, boolean isLast)
            implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onSnapshotChunk(this);
        }

        @Override
        public long payloadBytes() {
            return bytes.length;
        }
    }

    /**
     * Reply to {@link SnapshotChunk}.
     *
     * @param snapshotIndex index of the snapshot
     * @param nextOffset number of bytes that the sender has stored; the transfer continues there, also after a lost
     *     connection
     * @param isRestored whether the sender has restored the snapshot
     */
    record SnapshotReply(Header header, long snapshotIndex, long nextOffset, boolean isRestored) implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onSnapshotReply(this);
        }
    }

    /**
     * Sent by the leader when a follower rejects entries that it acknowledged earlier in this term. If the follower's
     * log still reaches {@code ackedIndex}, the rejection was an old, delayed one and the follower ignores this notice.
     * Otherwise its disk has lost entries that it had confirmed.
     */
    record AckedIndexNotice(Header header, long ackedIndex) implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onAckedIndexNotice(this);
        }
    }

    /** The leader requests that its transferee start an election at once (thesis §3.10). */
    record TimeoutNow(Header header) implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onTimeoutNow(this);
        }
    }

    /**
     * Commands that a follower forwards to its leader. A duplicated message appends its commands twice; a state machine
     * that must not apply them twice has to recognize them by their content.
     */
    record ForwardedProposals(Header header, List<byte[]> payloads) implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onForwardedProposals(this);
        }

        @Override
        public long payloadBytes() {
            long sum = 0;
            for (byte[] payload : payloads) {
                sum += payload.length;
            }
            return sum;
        }
    }

    /** A membership change that a follower forwards to its leader. */
    record ForwardedChange(Header header, ConfigurationChange change) implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onForwardedChange(this);
        }

        @Override
        public long payloadBytes() {
            return change.context().length;
        }
    }

    /** A follower requests a read index (thesis §6.4). */
    record ReadIndexRequest(Header header, long readId) implements Message {
        @Override
        public void deliver(Handler handler) {
            handler.onReadIndexRequest(this);
        }
    }

    /** The read index, or a rejection if {@code index} is {@link #NO_INDEX}. */
    record ReadIndexReply(Header header, long readId, long index) implements Message {
        public static final long NO_INDEX = -1;

        @Override
        public void deliver(Handler handler) {
            handler.onReadIndexReply(this);
        }
    }

    /** Term, sender and receiver of a message. */
    record Header(long term, long from, long to) {}

    /** One method for each kind of message, so that the compiler reports a kind that is not handled. */
    interface Handler {
        void onVoteRequest(VoteRequest message);

        void onVoteReply(VoteReply message);

        void onAppendRequest(AppendRequest message);

        void onAppendReply(AppendReply message);

        void onSnapshotChunk(SnapshotChunk message);

        void onSnapshotReply(SnapshotReply message);

        void onAckedIndexNotice(AckedIndexNotice message);

        void onTimeoutNow(TimeoutNow message);

        void onForwardedProposals(ForwardedProposals message);

        void onForwardedChange(ForwardedChange message);

        void onReadIndexRequest(ReadIndexRequest message);

        void onReadIndexReply(ReadIndexReply message);
    }
}
