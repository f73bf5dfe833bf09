package dev.binnacle.raft.client;

/**
 * Decides which entry answers a write. An entry names its proposer and a <i>sequence number</i>. Its index and term
 * play no part, so it does not matter which leader appends it. A gate is immutable, so any thread may ask it.
 *
 * <p>Proof: {@code writes-code.proof}.
 */
public final class WriteGate {
    private final long memberId;
    private final long firstSequence;

    private WriteGate(long memberId, long firstSequence) {
        this.memberId = memberId;
        this.firstSequence = firstSequence;
    }

    /**
     * A gate belongs to one start of one member.
     *
     * @param firstSequence random, so that no entry from before a restart has the sequence number of a later write
     */
    public static WriteGate create(long memberId, long firstSequence) {
        return new WriteGate(memberId, firstSequence);
    }

    /** The sequence number for the entry of a write. The caller numbers the writes of this start from 0. */
    public long sequenceOf(long write) {
        return firstSequence + write;
    }

    /** The number that a write of this start must have if its entry has this sequence number. */
    public long writeOf(long sequence) {
        return sequence - firstSequence;
    }

    /** Whether this proposer and sequence number are those of the write. */
    public boolean isEntryOf(long write, long proposerId, long sequence) {
        return proposerId == memberId && sequence == sequenceOf(write);
    }

    /**
     * Whether the write may be answered with the result of an applied entry. Its client can then also read what it has
     * written.
     */
    public boolean mayAnswer(long write, long proposerId, long sequence, long entryIndex, long publishedIndex) {
        return isEntryOf(write, proposerId, sequence) && entryIndex <= publishedIndex;
    }
}
