package dev.binnacle.testing.cluster;

import dev.binnacle.local.ConnectionOwners;
import dev.binnacle.transport.codec.FrameEncoder;
import dev.binnacle.transport.codec.FrameException;
import dev.binnacle.transport.codec.Hello;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the member that opened a connection to a peer port. Binnacle names it in its first frame, and etcd in a header
 * of its Raft requests. For etcd's other requests, such as forwarded keep-alives, Linux knows the process.
 */
final class PeerCallers {
    private static final Pattern ETCD_HEADER = Pattern.compile("\r\nX-Server-From: ([0-9a-f]{1,16})\r\n");
    private static final int HELLO_OFFSET = Integer.BYTES + FrameEncoder.OVERHEAD_BYTES;

    private final Map<Long, Integer> membersById = new ConcurrentHashMap<>();
    private final ConnectionOwners owners = new ConnectionOwners();

    void addId(int member, long id) {
        membersById.put(id, member);
    }

    void addProcess(int member, long pid) {
        owners.addMember(String.valueOf(member), pid);
    }

    /** One connection. It is given the data that the caller sends. */
    final class Caller implements Consumer<byte[]> {
        private final Socket socket;
        private volatile @Nullable IntSupplier member;

        Caller(Socket socket) {
            this.socket = socket;
        }

        @Override
        public void accept(byte[] bytes) {
            if (member == null) { // both programs send their first frame or headers with one write
                long id = idIn(bytes);
                int owner = id == 0 ? ownerOf(socket) : NetworkFaults.OUTSIDE;
                member = () -> membersById.getOrDefault(id, owner); // ids are known only after the start
            }
        }

        int member() {
            IntSupplier known = member;
            return known == null ? NetworkFaults.OUTSIDE : known.getAsInt();
        }
    }

    /** Returns 0 if the bytes name no member. */
    private static long idIn(byte[] bytes) {
        ByteBuf buffer = Unpooled.wrappedBuffer(bytes);
        if (bytes.length > HELLO_OFFSET && buffer.getInt(0) == Hello.MAGIC) {
            try {
                return Hello.read(buffer.skipBytes(HELLO_OFFSET)).fromMemberId();
            } catch (FrameException e) {
                return 0;
            }
        }
        Matcher header = ETCD_HEADER.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        return header.find() ? Long.parseUnsignedLong(header.group(1), 16) : 0;
    }

    private int ownerOf(Socket socket) {
        try {
            return owners.memberOf(socket).map(Integer::valueOf).orElse(NetworkFaults.OUTSIDE);
        } catch (IOException notLinux) {
            return NetworkFaults.OUTSIDE;
        }
    }
}
