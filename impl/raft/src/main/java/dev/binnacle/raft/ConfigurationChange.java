package dev.binnacle.raft;

import java.nio.ByteBuffer;

/**
 * One single-step change of the membership (thesis §4.1), the payload of an {@link EntryKind#CONFIGURATION} entry.
 *
 * @param kind what changes
 * @param memberId the member that is added, promoted, removed or updated; never zero
 * @param context opaque bytes for the state machine, such as the member's addresses; may be empty
 */
public record ConfigurationChange(Kind kind, long memberId, byte[] context) {
    /** The kind of a change. The ordinal is its encoding, so the order must not change. */
    public enum Kind {
        ADD_VOTER,
        ADD_LEARNER,
        /** A learner becomes a voter. */
        PROMOTE,
        REMOVE,
        /** Replaces only {@code context}; voters and learners stay as they are. */
        UPDATE,
        /** Removes a server, and adds that of the next generation of its member as a learner; see {@link ServerIds}. */
        REPLACE
    }

    /** Payload bytes: kind (1), member id (8, big endian), context (the rest). */
    public byte[] encode() {
        return ByteBuffer.allocate(1 + Long.BYTES + context.length)
                .put((byte) kind.ordinal())
                .putLong(memberId)
                .put(context)
                .array();
    }

    /** Inverse of {@link #encode()}. */
    public static ConfigurationChange decode(byte[] payload) {
        ByteBuffer buffer = ByteBuffer.wrap(payload);
        Kind kind = Kind.values()[buffer.get()];
        long memberId = buffer.getLong();
        byte[] context = new byte[buffer.remaining()];
        buffer.get(context);
        return new ConfigurationChange(kind, memberId, context);
    }
}
