package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.Message.AppendReply;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Drops an acknowledgement that only repeats the one sent a moment ago. A follower acknowledges an entry, and would do
 * so again when it learns that the entry is committed. That is a quarter of the messages of a write. For Raft this is a
 * network that loses a message, and the leader has just been sent the same one. Consensus thread only.
 */
final class RepeatedReplyFilter implements Consumer<Message> {
    /** A moment is this part of the heartbeat interval. */
    private static final int MOMENTS_PER_HEARTBEAT = 20;

    private final Consumer<Message> next;
    private final LongSupplier clockNs;
    private final long momentNs;
    private @Nullable AppendReply sent;
    private long sentNs;

    RepeatedReplyFilter(long heartbeatMs, LongSupplier clockNs, Consumer<Message> next) {
        this.next = next;
        this.clockNs = clockNs;
        this.momentNs = TimeUnit.MILLISECONDS.toNanos(heartbeatMs) / MOMENTS_PER_HEARTBEAT;
    }

    @Override
    public void accept(Message message) {
        if (message instanceof AppendReply reply) {
            long nowNs = clockNs.getAsLong();
            if (reply.isAccepted() && nowNs - sentNs < momentNs && reply.equals(sent)) {
                return;
            }
            sent = reply;
            sentNs = nowNs;
        }
        next.accept(message);
    }
}
