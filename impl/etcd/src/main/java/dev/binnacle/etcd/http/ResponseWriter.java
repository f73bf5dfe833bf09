package dev.binnacle.etcd.http;

import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Writes one response in the protocol of its connection. Used only on the event loop. */
interface ResponseWriter {
    /** The future completes when the response is written to the socket. */
    Future<?> respond(HttpResponse response);

    /** Begins a response that is sent in chunks. The body of {@code head} is ignored. */
    void beginResponse(HttpResponse head);

    /** The future completes when the chunk is written to the socket. */
    Future<?> sendChunk(byte[] chunk);

    /** Whether the parts of a message are one chunk only if their size is known before the first. */
    default boolean needsSizeOfParts() {
        return false;
    }

    /**
     * As {@link #sendChunk}, for a part of a message.
     *
     * @param messageBytes of all parts; 0 if that is not known
     */
    default Future<?> sendPart(byte[] part, long messageBytes, boolean isFirst, boolean isLast) {
        return sendChunk(part);
    }

    /** Whether what has not left waits only for other responses of the connection. */
    default boolean isClientReading() {
        return false;
    }

    void endResponse();

    /** Discards what the client has not received yet, and ends the response or the whole connection. */
    void reset();

    /** Upgrades to a websocket if the client requested that. Returns the writer to use from now on, or null. */
    default @Nullable ResponseWriter upgrade(HttpExchange exchange) {
        return null;
    }
}
