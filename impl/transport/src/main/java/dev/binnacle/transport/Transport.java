package dev.binnacle.transport;

import dev.binnacle.raft.Message;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Sends messages and requests to the other members of a cluster. Messages may be lost. All methods are thread-safe
 * and, except for {@link #close}, do not block.
 */
public interface Transport extends AutoCloseable {
    /**
     * Sends {@code message} to its receiver, after earlier messages. The message is dropped and counted if the receiver
     * is not connected, if its queue is full, or if the connection breaks. On a slow link, heartbeats, their replies,
     * votes and read indexes also arrive a second time, ahead of earlier messages.
     */
    void send(Message message);

    /** As {@link #send(Message)}, with opaque bytes for the receiver. */
    default void send(Message message, byte[] stamp) {
        send(message);
    }

    /**
     * Sets the other members and their URLs. Connects to new members at once, so that {@link #peerStats} shows whether
     * they are reachable, and closes all connections to and from removed members.
     *
     * @param addresses URLs by member id, tried in order; an entry for this member itself is ignored
     */
    void setPeers(Map<Long, List<URI>> addresses);

    /**
     * Sends a request to another member. The result completes with the response or a {@link PeerException}, on a thread
     * of the transport that must not be blocked.
     *
     * @param method number of the requested method, defined by the callers of this module; not negative
     * @param timeout total time for the request and its response
     */
    CompletionStage<byte[]> request(long memberId, int method, byte[] body, Duration timeout);

    /**
     * Like {@link #request}, but for the member that listens at {@code url}, on a connection of its own. A joining
     * member uses this before it knows any member ids.
     */
    CompletionStage<byte[]> requestUrl(URI url, int method, byte[] body, Duration timeout);

    /**
     * Whether messages for this member are late, but still under way on a connection that works. A connection on which
     * nothing arrives is closed after the idle timeout.
     */
    boolean isDelivering(long memberId);

    /** Returns the statistics of each other member by its id. */
    Map<Long, PeerStats> peerStats();

    /** A thread of this transport, until it is closed. Messages wait while a task runs there. */
    ScheduledExecutorService eventLoop();

    /** Closes all connections and stops all threads of the transport. Pending requests fail. */
    @Override
    void close();
}
