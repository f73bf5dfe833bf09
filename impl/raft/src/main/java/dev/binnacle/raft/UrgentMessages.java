package dev.binnacle.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what overtakes entries on a slow link, so that no election timeout ends while they are under way. The
 * original message keeps its place as well. Raft tolerates duplicated and reordered messages, and members of every
 * release understand these. The proof of the code shows that an urgent message is as true as the original.
 */
public final class UrgentMessages {
    private UrgentMessages() {}

    /** Returns the message to send ahead of {@code message}, or null if it can wait. */
    public static @Nullable Message aheadOf(Message message) {
        if (message instanceof Message.AppendRequest request
                && request.entries().isEmpty()) {
            // The follower would reject the heartbeat itself, because it lacks the entries before it. Index 0 matches
            // every log, as in the heartbeats during a snapshot. This one commits nothing and confirms no read.
            return new Message.AppendRequest(request.header(), 0, 0, List.of(), 0, 0);
        }
        boolean isUrgent = message instanceof Message.VoteRequest
                || message instanceof Message.VoteReply
                || (message instanceof Message.AppendReply reply && reply.isAccepted());
        return isUrgent ? message : null;
    }
}
