package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Message.AppendRequest;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.storage.ProposalHeader;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds back requests that only announce a new commit index while writes follow each other closely. The next entries
 * then announce it, which halves the messages of a write. Nothing is held back from a follower that waits for a
 * proposal or a read of its own. For Raft this is a network that delays or loses a message. Consensus thread only.
 */
final class CommitIndexCoalescer implements Consumer<Message> {
    /** Watches and serializable reads on a follower see a write later by at most this time. */
    static final long DELAY_NS = 2_000_000;

    private final Consumer<Message> transport;
    private final LongSupplier clockNs;
    private final Executor afterDelay;
    private final Long2ObjectHashMap<FollowerState> followers = new Long2ObjectHashMap<>();
    private long term;
    private boolean isFlushScheduled;

    /** @param afterDelay runs a task on the consensus thread after {@link #DELAY_NS} */
    CommitIndexCoalescer(Consumer<Message> transport, LongSupplier clockNs, Executor afterDelay) {
        this.transport = transport;
        this.clockNs = clockNs;
        this.afterDelay = afterDelay;
    }

    @Override
    public void accept(Message message) {
        if (message.term() != term) {
            flushAll();
            followers.clear();
            term = message.term();
        }
        FollowerState follower = followers.computeIfAbsent(message.to(), (long id) -> new FollowerState());
        if (message instanceof AppendRequest request) {
            follower.holdOrSend(request);
        } else {
            follower.flush();
            transport.accept(message);
        }
    }

    private void scheduleFlush() {
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            afterDelay.execute(() -> {
                isFlushScheduled = false;
                flushAll();
            });
        }
    }

    private void flushAll() {
        followers.values().forEach(FollowerState::flush);
    }

    private final class FollowerState {
        private @Nullable AppendRequest held;
        private long commitIndex;
        private long readRound;
        private long awaitedIndex; // the newest entry whose commit the follower must learn at once
        private long writtenNs = clockNs.getAsLong() - DELAY_NS;
        private boolean areWritesClose;

        void holdOrSend(AppendRequest request) {
            boolean canWait = request.commitIndex() > commitIndex
                    && request.entries().isEmpty()
                    && request.readRound() == readRound
                    && commitIndex >= awaitedIndex;
            record(request);
            if (canWait && areWritesClose) {
                held = request;
                scheduleFlush();
            } else {
                held = null;
                transport.accept(request);
            }
        }

        private void record(AppendRequest request) {
            long nowNs = clockNs.getAsLong();
            for (Entry entry : request.entries()) {
                areWritesClose = nowNs - writtenNs < DELAY_NS;
                writtenNs = nowNs;
                boolean isCommand = entry.kind() == EntryKind.COMMAND && entry.payload().length > 0;
                if (!isCommand || ServerIds.areOfOneMember(ProposalHeader.proposerId(entry.payload()), request.to())) {
                    awaitedIndex = Math.max(awaitedIndex, entry.index());
                }
            }
            commitIndex = Math.max(commitIndex, request.commitIndex());
            readRound = request.readRound();
        }

        void flush() {
            if (held != null) {
                transport.accept(held);
                held = null;
            }
        }
    }
}
