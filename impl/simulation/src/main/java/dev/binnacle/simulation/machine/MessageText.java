package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Message;

/** A Raft message in a few words, for a violation. */
final class MessageText {
    private MessageText() {}

    static String of(Message message) {
        return detailOf(message) + ", term " + message.term();
    }

    private static String detailOf(Message message) {
        return switch (message) {
            case Message.AppendRequest request -> {
                String entries = request.entries().isEmpty()
                        ? "heartbeat at "
                        : request.entries().size() + " entries after ";
                yield entries + request.previousIndex() + ", commit " + request.commitIndex();
            }
            case Message.AppendReply reply -> (reply.isAccepted() ? "acknowledges " : "rejects ") + reply.index();
            case Message.VoteRequest request ->
                "requests a " + (request.isPreVote() ? "pre-vote" : "vote") + ", log ends at " + request.lastIndex();
            case Message.VoteReply reply ->
                (reply.isGranted() ? "grants the " : "refuses the ") + (reply.isPreVote() ? "pre-vote" : "vote");
            case Message.SnapshotChunk chunk -> "snapshot " + chunk.meta().index() + " from byte " + chunk.offset();
            case Message.SnapshotReply _,
                    Message.AckedIndexNotice _,
                    Message.TimeoutNow _,
                    Message.ForwardedProposals _,
                    Message.ForwardedChange _,
                    Message.ReadIndexRequest _,
                    Message.ReadIndexReply _ -> message.getClass().getSimpleName();
        };
    }
}
