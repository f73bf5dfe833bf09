package dev.binnacle.replication.peer;

import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.peer.PeerRequest.Codec;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The encodings that several peer requests share, and the two requests of a member that does not run yet. All numbers
 * are big endian; the comments give their sizes in bytes.
 */
public final class PeerRpcCodec {
    /** No bytes; the value is always true. */
    public static final Codec<Boolean> NOTHING = new Codec<>(value -> new byte[0], bytes -> true);

    public static final Codec<Long> LONG = new Codec<>(
            value -> encodeLongs(List.of(value)),
            bytes -> ByteBuffer.wrap(bytes).getLong());

    public static final Codec<List<Long>> LONGS = new Codec<>(PeerRpcCodec::encodeLongs, PeerRpcCodec::decodeLongs);

    /** An id (8) and a flag (1). */
    public static final Codec<IdAndFlag> ID_AND_FLAG = new Codec<>(IdAndFlag::encode, IdAndFlag::decode);

    /** The cluster id (8), then each member with its length (4). */
    public static final Codec<ClusterMembers> CLUSTER_MEMBERS =
            new Codec<>(PeerRpcCodec::encode, bytes -> decodeClusterMembers(ByteBuffer.wrap(bytes)));

    /**
     * Needs no member id, so that a new member can send it. The request is always the byte 2. In the reply, -1 (4), the
     * restore id of the cluster (8) and the {@link Sender} follow the members. The sender's flags, if there are any,
     * come first: -2 (4), their length (4), their text.
     */
    public static final PeerRequest<Boolean, ClusterMembers> MEMBERS =
            new PeerRequest<>(4, new Codec<>(nothing -> new byte[] {2}, bytes -> true), CLUSTER_MEMBERS);

    /**
     * The id of a member that has lost its data, and whether another member knows that it has run → its new generation
     * (4), then the members.
     */
    public static final PeerRequest<IdAndFlag, NewGeneration> REPLACE_DATA_DIR =
            new PeerRequest<>(7, ID_AND_FLAG, new Codec<>(NewGeneration::encode, NewGeneration::decode));

    /** Refuses {@link #REPLACE_DATA_DIR}: another process runs as the member. */
    public static final RequestFailure ALREADY_RUNNING = RequestFailure.MEMBER_ID_EXISTS;

    private static final int SENDER = -1;
    private static final int FLAGS = -2;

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
            return new IdAndFlag(buffer.getLong(), buffer.get() != 0);
        }
    }

    /** The reply to {@link #REPLACE_DATA_DIR}. */
    public record NewGeneration(int generation, ClusterMembers cluster) {
        byte[] encode() {
            return after(generation, PeerRpcCodec.encode(cluster));
        }

        public static NewGeneration decode(byte[] body) {
            ByteBuffer buffer = ByteBuffer.wrap(body);
            return new NewGeneration(buffer.getInt(), decodeClusterMembers(buffer));
        }
    }

    /**
     * Who has answered. The URL does not tell, because a name may lead to an old address.
     *
     * @param plan a hash of the cluster that an empty member would found, or of the token of a running member
     * @param dataDirs that of the sender, and those with which it knows other members, by member id
     * @param position of the sender's data; null if it has none
     * @param flags from which the plan of a waiting member follows, for messages; may be empty
     */
    public record Sender(
            long memberId,
            long plan,
            Map<Long, KnownDataDir> dataDirs,
            @Nullable LogPosition position,
            String flags) {
        public static final Sender UNKNOWN = new Sender(0, 0, Map.of(), null);

        public Sender(long memberId, long plan, Map<Long, KnownDataDir> dataDirs, @Nullable LogPosition position) {
            this(memberId, plan, dataDirs, position, "");
        }

        /** Whether the sender is known to have a write that continues the log at {@code other}. */
        public boolean isNewerThan(@Nullable LogPosition other) {
            return position != null && other != null && position.isNewerThan(other);
        }

        /**
         * The id (8), the plan (8), a count (4), for each data dir its member (8), generation (4) and id (8), and the
         * position.
         */
        private void writeTo(ByteArrayOutputStream out) {
            out.writeBytes(encodeLongs(List.of(memberId, plan)));
            out.writeBytes(after(dataDirs.size(), new byte[0]));
            dataDirs.forEach((id, known) -> {
                out.writeBytes(encodeLongs(List.of(id)));
                out.writeBytes(after(known.generation(), encodeLongs(List.of(known.id()))));
            });
            out.writeBytes(position == null ? new byte[0] : position.encode());
        }

        private static Sender decode(ByteBuffer buffer, String flags) {
            long memberId = buffer.getLong();
            long plan = buffer.getLong();
            Map<Long, KnownDataDir> dataDirs = new TreeMap<>();
            for (int count = buffer.getInt(); count > 0; count--) {
                dataDirs.put(buffer.getLong(), new KnownDataDir(buffer.getInt(), buffer.getLong()));
            }
            byte[] rest = new byte[buffer.remaining()];
            buffer.get(rest);
            return new Sender(memberId, plan, dataDirs, rest.length == 0 ? null : LogPosition.decode(rest), flags);
        }
    }

    /**
     * The reply to {@link #MEMBERS}.
     *
     * @param members none if the sender is empty, or has not received them yet
     */
    public record ClusterMembers(long clusterId, List<ClusterMember> members, long restoreId, Sender sender) {
        public static ClusterMembers ofEmptyMember(Sender sender) {
            return new ClusterMembers(0, List.of(), 0, sender);
        }

        /** For the replies to other requests, which have only the members. */
        public ClusterMembers(long clusterId, List<ClusterMember> members) {
            this(clusterId, members, 0, Sender.UNKNOWN);
        }
    }

    private static byte[] encode(ClusterMembers cluster) {
        var out = new ByteArrayOutputStream();
        out.writeBytes(encodeLongs(List.of(cluster.clusterId)));
        byte[] flags = cluster.sender.flags.getBytes(StandardCharsets.UTF_8);
        out.writeBytes(flags.length == 0 ? flags : after(FLAGS, after(flags.length, flags)));
        for (ClusterMember member : cluster.members) {
            byte[] bytes = MemberCodec.encode(new MemberCommand.AddMember(member));
            out.writeBytes(after(bytes.length, bytes));
        }
        if (!cluster.sender.equals(Sender.UNKNOWN)) {
            out.writeBytes(after(SENDER, encodeLongs(List.of(cluster.restoreId))));
            cluster.sender.writeTo(out);
        }
        return out.toByteArray();
    }

    private static ClusterMembers decodeClusterMembers(ByteBuffer buffer) {
        long clusterId = buffer.getLong();
        List<ClusterMember> members = new ArrayList<>();
        String flags = "";
        while (buffer.hasRemaining()) {
            int tag = buffer.mark().getInt();
            if (tag == SENDER) {
                return new ClusterMembers(clusterId, members, buffer.getLong(), Sender.decode(buffer, flags));
            } else if (tag == FLAGS) {
                flags = new String(readBytes(buffer), StandardCharsets.UTF_8);
            } else if (MemberCodec.decode(readBytes(buffer.reset()), 0) instanceof MemberCommand.AddMember add) {
                members.add(add.member());
            } else {
                throw new IllegalArgumentException("a list of members contains another command");
            }
        }
        return new ClusterMembers(clusterId, members);
    }

    private static byte[] after(int number, byte[] rest) {
        return ByteBuffer.allocate(Integer.BYTES + rest.length)
                .putInt(number)
                .put(rest)
                .array();
    }

    private static byte[] encodeLongs(List<Long> values) {
        ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES * values.size());
        values.forEach(buffer::putLong);
        return buffer.array();
    }

    private static List<Long> decodeLongs(byte[] body) {
        ByteBuffer buffer = ByteBuffer.wrap(body);
        return Stream.generate(buffer::getLong)
                .limit(Math.ceilDiv(body.length, Long.BYTES))
                .toList();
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
