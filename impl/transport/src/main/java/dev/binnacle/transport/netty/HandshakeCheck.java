package dev.binnacle.transport.netty;

import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.codec.Hello;
import dev.binnacle.transport.codec.HelloReply;
import org.jspecify.annotations.Nullable;

/** Decides whether to accept the handshake of another member. */
public final class HandshakeCheck {
    private HandshakeCheck() {}

    /** Returns the reason to refuse {@code hello}, or null to accept it. */
    public static @Nullable HandshakeRefusal refusalOf(Hello hello, long clusterId, long memberId, PeerHandler handler) {
        if (hello.version() != Hello.VERSION) {
            return HandshakeRefusal.PROTOCOL_VERSION;
        }
        if (areDifferent(hello.clusterId(), clusterId)) {
            return HandshakeRefusal.CLUSTER_ID;
        }
        if (areDifferent(hello.toMemberId(), memberId)) {
            return HandshakeRefusal.MEMBER_ID;
        }
        if (hello.fromMemberId() != 0 && !handler.acceptsMember(hello.fromMemberId())) {
            return HandshakeRefusal.REMOVED;
        }
        return null;
    }

    /** An id of 0 is unknown and matches any other. */
    private static boolean areDifferent(long left, long right) {
        return left != 0 && right != 0 && left != right;
    }

    /** Returns the text that both sides log. */
    static String describe(HandshakeRefusal refusal, Hello hello, HelloReply reply) {
        String detail = switch (refusal) {
            case PROTOCOL_VERSION -> "the client uses version " + hello.version();
            case CLUSTER_ID ->
                "the client belongs to cluster " + TransportContext.hex(hello.clusterId()) + ", the server to "
                        + TransportContext.hex(reply.clusterId());
            case MEMBER_ID ->
                "the client expects member " + TransportContext.hex(hello.toMemberId()) + ", the server is "
                        + TransportContext.hex(reply.memberId());
            case REMOVED -> "the client is member " + TransportContext.hex(hello.fromMemberId());
        };
        return refusal.description() + " (" + detail + ")";
    }
}
