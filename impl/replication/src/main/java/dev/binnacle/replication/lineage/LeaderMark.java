package dev.binnacle.replication.lineage;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.replication.storage.ProposalHeader;

/**
 * The random number that a leader writes into the first entry of its term. After disks have gone back in time, a term
 * can be used again, but not with the same mark. So index, term and mark identify an entry and all entries before it.
 */
public final class LeaderMark {
    /** Stands for a first entry without a mark: that of a founding, of etcd, or of an earlier release. */
    static final long NONE = 2;

    private LeaderMark() {}

    /** @param random differs at each start of a member */
    public static byte[] payloadOf(long random) {
        return ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, random | 1, new byte[0]);
    }

    static long of(Entry first) {
        boolean isMarked = first.kind() == EntryKind.NOOP && first.payload().length >= ProposalHeader.SIZE_BYTES;
        return isMarked ? ProposalHeader.sequence(first.payload()) : NONE;
    }
}
