package dev.binnacle.raft;

import java.util.function.Consumer;

/**
 * Raft as one deterministic step: the same construction and the same inputs give the same outputs, on every machine. An
 * implementation has no thread, clock, source of randomness, lock or IO of its own. Only one thread at a time may call
 * it.
 */
public interface Consensus {
    /** The result of {@link #readIndexFor} for a read that needs a round. */
    long NOT_CONFIRMED = -1;

    /** Handles one input and passes every resulting output to {@code outputs}, in order. */
    void step(Input input, Consumer<? super Output> outputs);

    /** A consistent snapshot of the member's state between two steps. */
    RaftStatus status();

    /**
     * The read index for a request that a follower has passed to this leader outside of Raft's messages, or {@link
     * #NOT_CONFIRMED}. The rule is that for a {@link Message.ReadIndexRequest}. Call it between two steps; it changes
     * nothing.
     *
     * @param term in which the follower was after the request had reached it
     */
    default long readIndexFor(long followerId, long term) {
        return NOT_CONFIRMED;
    }
}
