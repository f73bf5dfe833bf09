package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Message;

/** A Raft message in a few words, for a violation. */
final class MessageText {
    private MessageText() {}

    static String of(Message message) {
        return detailOf(message) + ", term " + message.term();
    }

    private static String detailOf(Message message) {
        if (message instanceof Message.AppendRequest request) {
            String entries = request.entries().isEmpty()
                    ? "heartbeat at "
                    : request.entries().size() + " entries after ";
            return entries + request.previousIndex() + ", commit " + request.commitIndex();
        } else if (message instanceof Message.AppendReply reply) {
            return (reply.isAccepted() ? "acknowledges " : "rejects ") + reply.index();
        } else if (message instanceof Message.VoteRequest request) {
            return "requests a " + (request.isPreVote() ? "pre-vote" : "vote") + ", log ends at " + request.lastIndex();
        } else if (message instanceof Message.VoteReply reply) {
            return (reply.isGranted() ? "grants the " : "refuses the ") + (reply.isPreVote() ? "pre-vote" : "vote");
        } else if (message instanceof Message.SnapshotChunk chunk) {
            return "snapshot " + chunk.meta().index() + " from byte " + chunk.offset();
        }
        return message.getClass().getSimpleName();
    }
}
