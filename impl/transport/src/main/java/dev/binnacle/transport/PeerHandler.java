package dev.binnacle.transport;

import dev.binnacle.raft.Message;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Callbacks of the transport to its member. They run on the threads of the transport and must return quickly, since no
 * other data is received meanwhile.
 */
public interface PeerHandler {
    /**
     * Called for each message from another member, in the order of sending. Snapshot chunks use a separate connection,
     * so they are ordered only among themselves.
     */
    void onMessage(Message message);

    /** Is called instead for a message that was sent with a stamp. */
    default void onMessage(Message message, byte[] stamp) {
        onMessage(message);
    }

    /**
     * Called for each request from another member.
     *
     * @param fromMemberId sender of the request; 0 if it does not have a member id yet
     * @param method number of the requested method, defined by the callers of this module
     */
    void onRequest(long fromMemberId, int method, byte[] body, Responder responder);

    /** Called for each HTTP/1.1 request on the peer port, such as {@code GET /version}. */
    PeerHttpResponse onHttpRequest(String method, String pathAndQuery, byte[] body);

    /** Called when the connection to a member breaks. Messages that were being sent may be lost. */
    void onUnreachable(long memberId);

    /** Returns whether to accept connections of a member: false tells it that it was removed from the cluster. */
    boolean acceptsMember(long memberId);

    /** Called whenever a member of any cluster opens a connection, before that is accepted or refused. */
    default void onCall(byte[] introduction) {}

    /** Called whenever another member refuses a connection. The transport keeps trying to connect. */
    default void onRefused(long byMemberId, HandshakeRefusal reason) {}

    /** Returns what this member tells another one in a handshake about the data dirs of both, at most 960 bytes. */
    default byte[] introductionFor(long memberId) {
        return new byte[0];
    }

    /**
     * Returns whether messages may be exchanged with a member that has introduced itself like this. Both ends of a
     * connection decide before its first message. It may wait for the disk only on the {@link #admissionExecutor}.
     */
    default boolean admits(long memberId, byte[] introduction) {
        return true;
    }

    /**
     * Returns where {@link #admits} must run if it may wait for the disk, as at the first contact. On a thread of the
     * transport, that wait would hold up all heartbeats.
     */
    default Optional<Executor> admissionExecutor(long memberId, byte[] introduction) {
        return Optional.empty();
    }

    /** Whether that member's log has parted from this one's. A removal in this log does not concern it then. */
    default boolean hasDivergedLog(long memberId, byte[] introduction) {
        return false;
    }
}
