package dev.binnacle.replication.peer;

import dev.binnacle.replication.peer.PeerRequest.Codec;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The encodings that several peer requests share, and the two requests of a member that does not run yet. All numbers
 * are big endian; the comments give their sizes in bytes.
 */
public final class PeerRpcCodec {
    /** No bytes; the value is always true. */
    public static final Codec<Boolean> NOTHING = new Codec<>(value -> new byte[0], bytes -> true);

    public static final Codec<Long> LONG = new Codec<>(
            value -> ByteBuffer.allocate(Long.BYTES).putLong(value).array(),
            bytes -> ByteBuffer.wrap(bytes).getLong());

    public static final Codec<List<Long>> LONGS = new Codec<>(PeerRpcCodec::encodeLongs, PeerRpcCodec::decodeLongs);

    /** An id (8) and a flag (1), which earlier releases may leave out. */
    public static final Codec<IdAndFlag> ID_AND_FLAG = new Codec<>(IdAndFlag::encode, IdAndFlag::decode);

    /** The cluster id (8), then each member with its length (4). */
    public static final Codec<ClusterMembers> CLUSTER_MEMBERS =
            new Codec<>(PeerRpcCodec::encode, PeerRpcCodec::decodeClusterMembers);

    /**
     * Needs no member id, so that a new member can send it. If the request has a body and the cluster was restored, -1
     * (4) and the history of the cluster (8) follow the members.
     */
    public static final PeerRequest<Boolean, ClusterMembers> MEMBERS = new PeerRequest<>(
            4,
            new Codec<>(wantsHistory -> wantsHistory ? new byte[] {1} : new byte[0], bytes -> bytes.length > 0),
            CLUSTER_MEMBERS);

    /**
     * The id of a member that has lost its data, and whether another member knows that it has run → its new generation
     * (4), then the members.
     */
    public static final PeerRequest<IdAndFlag, NewGeneration> REPLACE_DATA_DIR =
            new PeerRequest<>(7, ID_AND_FLAG, new Codec<>(NewGeneration::encode, NewGeneration::decode));

    /** Refuses {@link #REPLACE_DATA_DIR}: another process runs as the member. */
    public static final RequestFailure ALREADY_RUNNING = RequestFailure.MEMBER_ID_EXISTS;

    /** Refuses {@link #REPLACE_DATA_DIR}: some member runs a release that cannot apply the replacement. */
    public static final RequestFailure RELEASE_TOO_OLD = RequestFailure.UNHEALTHY_CLUSTER;

    private PeerRpcCodec() {}

    /** The id of a lease or a member, with an option. */
    public record IdAndFlag(long id, boolean flag) {
        private byte[] encode() {
            return ByteBuffer.allocate(Long.BYTES + 1)
                    .putLong(id)
                    .put((byte) (flag ? 1 : 0))
                    .array();
        }

        private static IdAndFlag decode(byte[] body) {
            ByteBuffer buffer = ByteBuffer.wrap(body);
            return new IdAndFlag(buffer.getLong(), buffer.hasRemaining() && buffer.get() != 0);
        }
    }

    /** The reply to {@link #REPLACE_DATA_DIR}. */
    public record NewGeneration(int generation, ClusterMembers cluster) {
        byte[] encode() {
            byte[] members = PeerRpcCodec.encode(cluster);
            return ByteBuffer.allocate(Integer.BYTES + members.length)
                    .putInt(generation)
                    .put(members)
                    .array();
        }

        public static NewGeneration decode(byte[] body) {
            return new NewGeneration(
                    ByteBuffer.wrap(body).getInt(),
                    decodeClusterMembers(Arrays.copyOfRange(body, Integer.BYTES, body.length)));
        }
    }

    /** The reply to {@link #MEMBERS}. */
    public record ClusterMembers(long clusterId, List<ClusterMember> members, long history) {
        public ClusterMembers(long clusterId, List<ClusterMember> members) {
            this(clusterId, members, 0);
        }
    }

    private static byte[] encode(ClusterMembers cluster) {
        List<byte[]> encoded = new ArrayList<>();
        int size = Long.BYTES + (cluster.history == 0 ? 0 : Integer.BYTES + Long.BYTES);
        for (ClusterMember member : cluster.members) {
            byte[] bytes = MemberCodec.encode(new MemberCommand.AddMember(member));
            encoded.add(bytes);
            size += Integer.BYTES + bytes.length;
        }
        ByteBuffer buffer = ByteBuffer.allocate(size).putLong(cluster.clusterId);
        encoded.forEach(bytes -> buffer.putInt(bytes.length).put(bytes));
        if (cluster.history != 0) {
            buffer.putInt(-1).putLong(cluster.history);
        }
        return buffer.array();
    }

    private static ClusterMembers decodeClusterMembers(byte[] body) {
        ByteBuffer buffer = ByteBuffer.wrap(body);
        long clusterId = buffer.getLong();
        List<ClusterMember> members = new ArrayList<>();
        while (buffer.hasRemaining()) {
            if (buffer.getInt(buffer.position()) == -1) {
                return new ClusterMembers(clusterId, members, buffer.getLong(buffer.position() + Integer.BYTES));
            }
            MemberCommand command = MemberCodec.decode(readBytes(buffer), 0);
            if (!(command instanceof MemberCommand.AddMember add)) {
                throw new IllegalArgumentException("a list of members contains another command");
            }
            members.add(add.member());
        }
        return new ClusterMembers(clusterId, members);
    }

    private static byte[] encodeLongs(List<Long> values) {
        ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES * values.size());
        values.forEach(buffer::putLong);
        return buffer.array();
    }

    private static List<Long> decodeLongs(byte[] body) {
        List<Long> values = new ArrayList<>();
        for (ByteBuffer buffer = ByteBuffer.wrap(body); buffer.hasRemaining(); ) {
            values.add(buffer.getLong());
        }
        return values;
    }

    /** Reads a length (4) and so many bytes. */
    public static byte[] readBytes(ByteBuffer buffer) {
        int length = buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new IllegalArgumentException(
                    "the length is " + length + " bytes, but only " + buffer.remaining() + " bytes remain");
        }
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }
}
