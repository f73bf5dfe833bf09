package dev.binnacle.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what overtakes entries on a slow link, so that elections and reads do not wait for them. The
 * original message keeps its place as well. Raft tolerates duplicated and reordered messages, and members of every
 * release understand these. The proof of the code shows that an urgent message is as true as the original.
 */
public final class UrgentMessages {
    private UrgentMessages() {}

    /** Returns the message to send ahead of {@code message}, or null if it can wait. */
    public static @Nullable Message aheadOf(Message message) {
        return switch (message) {
            // The follower would reject the heartbeat itself, because it lacks the entries before it. Index 0 matches
            // every log, as in the heartbeats during a snapshot. The follower commits only what it knows to match.
            case Message.AppendRequest request
            when request.entries().isEmpty() ->
                new Message.AppendRequest(
                        request.header(), 0, 0, List.of(), request.commitIndex(), request.readRound());
            case Message.AppendReply reply -> reply.isAccepted() ? message : null;
            case Message.VoteRequest _, Message.VoteReply _, Message.ReadIndexRequest _, Message.ReadIndexReply _ ->
                message;
            case Message.AppendRequest _,
                    Message.SnapshotChunk _,
                    Message.SnapshotReply _,
                    Message.AckedIndexNotice _,
                    Message.TimeoutNow _,
                    Message.ForwardedProposals _,
                    Message.ForwardedChange _ -> null;
        };
    }
}
