package dev.binnacle.replication.storage;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Precedes the encoded command in a log entry. It has the id of the member that proposed it, and a sequence number of
 * that member. When the entry is applied, the proposer finds the waiting client by the sequence number; other members
 * ignore the header.
 */
public final class ProposalHeader {
    /** Proposer's member id (8), sequence (8), big endian. */
    public static final int SIZE_BYTES = 2 * Long.BYTES;

    /** Proposer id of commands that no client waits for. */
    public static final long NO_PROPOSER = 0;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private ProposalHeader() {}

    /** Returns header and command as the payload of a log entry. */
    public static byte[] prepend(long memberId, long sequence, byte[] command) {
        return ByteBuffer.allocate(SIZE_BYTES + command.length)
                .putLong(memberId)
                .putLong(sequence)
                .put(command)
                .array();
    }

    /** Header and command in a log entry; empty if the entry has no command. */
    public static byte[] proposalIn(Entry entry) {
        if (entry.kind() == EntryKind.NOOP) {
            return new byte[0]; // its payload only marks its leader
        }
        return entry.kind() == EntryKind.CONFIGURATION
                ? ConfigurationChange.decode(entry.payload()).context()
                : entry.payload();
    }

    public static long proposerId(byte[] payload) {
        return (long) LONGS.get(payload, 0);
    }

    public static long sequence(byte[] payload) {
        return (long) LONGS.get(payload, Long.BYTES);
    }
}
