package dev.binnacle.node.peer;

import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.request.LeaseTimes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The requests between members beside Raft's messages, as {@code request → reply}. All numbers are big endian. */
public final class PeerRpcCodec {
    /** Lease id (8) → granted TTL in seconds (8). */
    public static final int LEASE_RENEW = 1;

    /** Lease id (8), wants keys (1) → TTL (8), granted (8), then each key with its length (4). */
    public static final int LEASE_TIME_TO_LIVE = 2;

    /** Member id (8) → the members. */
    public static final int PROMOTE = 3;

    /**
     * Nothing → cluster id (8), then each member with its length (4). Needs no member id, so that a new member can send
     * it. If the request has a body and the cluster was restored, -1 (4) and the history of the cluster (8) follow.
     */
    public static final int MEMBERS = 4;

    /** Revision (8) → hash (4), compact revision (8), hash revision (8), current revision (8). */
    public static final int HASH_KV = 5;

    /** Sequence numbers (8 each) of the receiver's proposals for which the leader has no memory → nothing. */
    public static final int PROPOSALS_REFUSED = 6;

    /**
     * Member id (8) of a member that has lost its data, and 1 if another member knows that it has run (1) → its new
     * generation (4), then the reply to {@link #MEMBERS}.
     */
    public static final int REPLACE_DATA_DIR = 7;

    /** Nothing → 1 if the disk of the member is far from full, else 0 (8). */
    public static final int HAS_DISK_SPACE = 8;

    /** From the leader: the sequence of a membership change that it refuses, and the name of the failure. */
    public static final int CHANGE_REFUSED = 9;

    private PeerRpcCodec() {}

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

    static byte[] encode(ClusterMembers cluster) {
        List<byte[]> encoded = new ArrayList<>();
        int size = Long.BYTES + (cluster.history == 0 ? 0 : Integer.BYTES + Long.BYTES);
        for (ClusterMember member : cluster.members) {
            byte[] bytes = CommandCodec.encode(new Command.AddMember(member));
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

    public static ClusterMembers decodeClusterMembers(byte[] body) {
        ByteBuffer buffer = ByteBuffer.wrap(body);
        long clusterId = buffer.getLong();
        List<ClusterMember> members = new ArrayList<>();
        while (buffer.hasRemaining()) {
            if (buffer.getInt(buffer.position()) == -1) {
                return new ClusterMembers(clusterId, members, buffer.getLong(buffer.position() + Integer.BYTES));
            }
            Command command = CommandCodec.decode(readBytes(buffer), 0);
            if (!(command instanceof Command.AddMember add)) {
                throw new IllegalArgumentException("a list of members contains another command");
            }
            members.add(add.member());
        }
        return new ClusterMembers(clusterId, members);
    }

    static byte[] encode(LeaseTimes times) {
        int size = 2 * Long.BYTES;
        for (byte[] key : times.keys()) {
            size += Integer.BYTES + key.length;
        }
        ByteBuffer buffer =
                ByteBuffer.allocate(size).putLong(times.ttlSeconds()).putLong(times.grantedTtlSeconds());
        times.keys().forEach(key -> buffer.putInt(key.length).put(key));
        return buffer.array();
    }

    public static LeaseTimes decodeLeaseTimes(byte[] body) {
        ByteBuffer buffer = ByteBuffer.wrap(body);
        long ttlSeconds = buffer.getLong();
        long grantedTtlSeconds = buffer.getLong();
        List<byte[]> keys = new ArrayList<>();
        while (buffer.hasRemaining()) {
            keys.add(readBytes(buffer));
        }
        return new LeaseTimes(ttlSeconds, grantedTtlSeconds, keys);
    }

    public static byte[] encodeLong(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    public static long decodeLong(byte[] body) {
        return ByteBuffer.wrap(body).getLong();
    }

    public static byte[] encodeIdAndFlag(long id, boolean flag) {
        return ByteBuffer.allocate(Long.BYTES + 1)
                .putLong(id)
                .put((byte) (flag ? 1 : 0))
                .array();
    }

    /** The response to {@code GET /members} on the peer port. */
    static String json(List<ClusterMember> members) {
        StringBuilder json = new StringBuilder("[");
        for (ClusterMember member : members) {
            json.append(json.length() > 1 ? "," : "")
                    .append("{\"id\":")
                    .append(Long.toUnsignedString(member.memberId()))
                    .append(",\"peerURLs\":")
                    .append(jsonList(member.peerUrls()));
            if (member.isLearner()) {
                json.append(",\"isLearner\":true");
            }
            if (!member.name().isEmpty()) {
                json.append(",\"name\":").append(jsonText(member.name()));
            }
            if (!member.clientUrls().isEmpty()) {
                json.append(",\"clientURLs\":").append(jsonList(member.clientUrls()));
            }
            json.append('}');
        }
        return json.append("]\n").toString();
    }

    private static String jsonList(List<String> texts) {
        return "[" + String.join(",", texts.stream().map(PeerRpcCodec::jsonText).toList()) + "]";
    }

    private static String jsonText(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\' || c < ' ' || c > '~') {
                json.append(String.format("\\u%04x", (int) c));
            } else {
                json.append(c);
            }
        }
        return json.append('"').toString();
    }

    private static byte[] readBytes(ByteBuffer buffer) {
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
