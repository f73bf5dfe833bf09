package dev.binnacle.raft;

/**
 * One entry of the replicated log (Raft §5.3). {@code payload} must not be modified after construction, because threads
 * share entries by reference.
 *
 * @param index position in the log, from 1
 * @param term term of the leader that created the entry
 * @param kind what the payload holds
 * @param payload opaque bytes; {@link RaftConfig#firstPayload} for {@link EntryKind#NOOP}
 */
public record Entry(long index, long term, EntryKind kind, byte[] payload) {
    public Entry {
        Invariant.check(index >= 1, "indexes of entries start at 1: %d", index);
        Invariant.check(term >= 1, "terms of entries start at 1: %d", term);
    }

    /** Approximate size of this entry in memory, on the wire and on disk. */
    public int sizeBytes() {
        return payload.length + OVERHEAD_BYTES;
    }

    /** Size of index, term, kind and length as a fixed-width header. */
    public static final int OVERHEAD_BYTES = 24;
}
