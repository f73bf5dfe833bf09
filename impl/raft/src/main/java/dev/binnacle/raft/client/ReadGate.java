package dev.binnacle.raft.client;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Output;

/**
 * Decides from which state a linearizable read may be answered. Many reads share a <i>round</i>, which is one request
 * to the core. Its result counts for every read that arrived before it began. One thread at a time may call a gate.
 *
 * <p>Proof: {@code reads-code.proof}.
 */
public final class ReadGate {
    private long newestRound;

    private ReadGate() {}

    /** A gate belongs to one start of one core. */
    public static ReadGate create() {
        return new ReadGate();
    }

    /** A read has arrived. Returns its ticket for {@link ReadIndex#covers}. */
    public long onRead() {
        return newestRound + 1;
    }

    /** Returns the input that asks the core for the index of a new round. */
    public Input.ReadRequested startRound() {
        newestRound++;
        return new Input.ReadRequested(newestRound);
    }

    /** The core has completed a round. */
    public ReadIndex onResult(Output.ServeRead served) {
        Invariant.check(served.readId() <= newestRound, "only a round that has begun has a result");
        return new ReadIndex(served.readId(), served.index());
    }

    /** The result of {@link Consensus#readIndexFor}, which counts only for the request of that follower. */
    public ReadIndex onConfirmedByFollower(long index) {
        return new ReadIndex(ReadIndex.NO_ROUND, index);
    }

    /** An index that the leader has confirmed. It is immutable, so any thread may ask it. */
    public static final class ReadIndex {
        private static final long NO_ROUND = 0;

        private final long round;
        private final long index;

        private ReadIndex(long round, long index) {
            this.round = round;
            this.index = index;
        }

        /** Whether this index counts for the read with that ticket. */
        public boolean covers(long ticket) {
            return ticket <= round;
        }

        /** Whether the reads for which this index counts may be answered from the state at {@code publishedIndex}. */
        public boolean mayAnswer(long publishedIndex) {
            return index <= publishedIndex;
        }
    }
}
