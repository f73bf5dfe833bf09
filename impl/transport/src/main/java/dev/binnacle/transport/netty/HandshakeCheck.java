package dev.binnacle.transport.netty;

import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.codec.Hello;
import dev.binnacle.transport.codec.HelloReply;
import org.jspecify.annotations.Nullable;

/** Decides whether to accept the handshake of another member. */
public final class HandshakeCheck {
    private HandshakeCheck() {}

    /** The server's answer. */
    public static HelloReply replyTo(Hello hello, long clusterId, long memberId, PeerHandler handler) {
        if (hello.fromMemberId() != 0) {
            handler.onCall(hello.introduction());
        }
        HandshakeRefusal refusal = refusalOf(hello, clusterId, memberId, handler);
        if (refusal != null || hello.fromMemberId() == 0) {
            return new HelloReply(refusal, clusterId, memberId, new byte[0]);
        }
        byte[] introduction = handler.introductionFor(hello.fromMemberId());
        boolean isAdmitted = handler.admits(hello.fromMemberId(), hello.introduction());
        return new HelloReply(isAdmitted ? null : HandshakeRefusal.DATA_DIR, clusterId, memberId, introduction);
    }

    /**
     * The client's decision: null if the connection may be used. A refused client still learns what the server knows of
     * it.
     */
    public static @Nullable HandshakeRefusal refusalAfter(Hello hello, HelloReply reply, PeerHandler handler) {
        boolean isIntroduced =
                hello.fromMemberId() != 0 && (reply.refusal() == null || reply.refusal() == HandshakeRefusal.DATA_DIR);
        return isIntroduced && !handler.admits(reply.memberId(), reply.introduction())
                ? HandshakeRefusal.DATA_DIR
                : reply.refusal();
    }

    /** Between members that have introduced themselves, later frames have a checksum of their length. */
    static boolean checksLengths(Hello hello, HelloReply reply) {
        return hello.introduction().length > 0 && reply.introduction().length > 0;
    }

    /** Returns the reason to refuse {@code hello}, or null to accept it. */
    private static @Nullable HandshakeRefusal refusalOf(
            Hello hello, long clusterId, long memberId, PeerHandler handler) {
        if (hello.version() != Hello.VERSION) {
            return HandshakeRefusal.PROTOCOL_VERSION;
        }
        if (areDifferent(hello.clusterId(), clusterId)) {
            return HandshakeRefusal.CLUSTER_ID;
        }
        // A server without an id waits for its cluster, and takes only the requests of others that do.
        if (areDifferent(hello.toMemberId(), memberId) || (memberId == 0 && hello.fromMemberId() != 0)) {
            return HandshakeRefusal.MEMBER_ID;
        }
        if (hello.fromMemberId() != 0
                && !handler.acceptsMember(hello.fromMemberId())
                && !handler.hasDivergedLog(hello.fromMemberId(), hello.introduction())) {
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
        if (refusal == HandshakeRefusal.MEMBER_ID && reply.memberId() == 0) {
            return "the server has no data and has not joined yet; its log says what it waits for";
        }
        String detail = switch (refusal) {
            case PROTOCOL_VERSION -> "the client uses version " + hello.version();
            case CLUSTER_ID ->
                "the client belongs to cluster " + TransportContext.hex(hello.clusterId()) + ", the server to "
                        + TransportContext.hex(reply.clusterId());
            case MEMBER_ID ->
                "the client expects member " + TransportContext.hex(hello.toMemberId()) + ", the server is "
                        + TransportContext.hex(reply.memberId());
            case DATA_DIR ->
                "member " + TransportContext.hex(hello.fromMemberId()) + " or member "
                        + TransportContext.hex(reply.memberId())
                        + " has lost its data, or only one of them was restored, or a disk has gone back in time";
            case REMOVED -> "the client is member " + TransportContext.hex(hello.fromMemberId());
        };
        return refusal.description() + " (" + detail + "). " + refusal.remedy();
    }
}
