package dev.binnacle.replication.storage;

import dev.binnacle.raft.Membership;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.statemachine.members.ClusterMember;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Converts a membership between the state machine, the core, and the bytes in the header of a snapshot. */
public final class MembershipCodec {
    private static final int COUNT_MAX = 1 << 16;

    private MembershipCodec() {}

    /** The server ids of the voters and learners. */
    public static Membership membershipOf(List<ClusterMember> members) {
        List<Long> voters = new ArrayList<>();
        List<Long> learners = new ArrayList<>();
        for (ClusterMember member : members) {
            (member.isLearner() ? learners : voters).add(ServerIds.of(member.memberId(), member.generation()));
        }
        return new Membership(voters, learners);
    }

    /**
     * Voter count (4), voters (8 each), learner count (4), learners (8 each), size of the database (8), big endian.
     *
     * @param databaseSizeBytes approximate space that a follower needs for the snapshot
     */
    public static byte[] encode(Membership membership, long databaseSizeBytes) {
        int count = membership.voters().size() + membership.learners().size();
        ByteBuffer buffer = ByteBuffer.allocate(2 * Integer.BYTES + (count + 1) * Long.BYTES);
        buffer.putInt(membership.voters().size());
        membership.voters().forEach(buffer::putLong);
        buffer.putInt(membership.learners().size());
        membership.learners().forEach(buffer::putLong);
        return buffer.putLong(databaseSizeBytes).array();
    }

    public static long databaseSizeBytes(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong(endOffset(bytes) - Long.BYTES);
    }

    /** Where the bytes of {@link #encode} end in the header of a snapshot.  */
    public static int endOffset(byte[] header) {
        ByteBuffer buffer = ByteBuffer.wrap(header);
        skipIds(buffer);
        skipIds(buffer);
        return buffer.position() + Long.BYTES;
    }

    private static void skipIds(ByteBuffer buffer) {
        int count = buffer.getInt();
        if (count < 0 || count > COUNT_MAX || count > buffer.remaining() / Long.BYTES) {
            throw new IllegalArgumentException("the membership has " + count + " members, but not the bytes for them");
        }
        buffer.position(buffer.position() + count * Long.BYTES);
    }
}
