package dev.binnacle.etcd.http;

import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.memory.ClientConnection;
import io.grpc.Status;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.net.SocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The response to one HTTP request: either {@link #respond}, or {@link #beginResponse}, any number of {@link
 * #sendChunk} and {@link #endResponse}. Owned by the event loop of the connection; only {@link #respond} may be called
 * on other threads.
 */
public final class HttpExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);

    /** A client with more unsent bytes is not ready for more. */
    private static final int PENDING_BYTES_MAX = 32 * 1024;

    private static final HttpResponse CANCELLED = HttpResponse.error(499, Status.Code.CANCELLED, "context canceled");

    /** Receives events of the client during an exchange. */
    public interface ExchangeListener {
        /** The client can receive more chunks. */
        default void onReady() {}

        /** The whole response has left this member, or was discarded. */
        default void onResponseWritten() {}

        /** The client has disconnected. */
        default void onDisconnect() {}

        /** The client has sent a message on the websocket. */
        default void onWebSocketText(byte[] text) {}
    }

    private static final ExchangeListener NO_LISTENER = new ExchangeListener() {};

    private final EventExecutor eventLoop;
    private final Executor outputTurn;
    private final ClientConnection clientConnection;
    private final Runnable releaseRequest;
    private ResponseWriter responseWriter;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private ExchangeListener listener = NO_LISTENER;
    private long pendingBytes;
    private boolean isComplete;
    private boolean isStream;

    HttpExchange(
            EventExecutor eventLoop,
            Executor outputTurn,
            ClientConnection clientConnection,
            ResponseWriter responseWriter,
            Runnable releaseRequest) {
        this.releaseRequest = releaseRequest;
        this.outputTurn = outputTurn;
        this.clientConnection = clientConnection;
        this.eventLoop = eventLoop;
        this.responseWriter = responseWriter;
    }

    /** For a call of the JSON gateway. As in etcd, the certificate of its client does not count. */
    public CallOrigin originOfCall(@Nullable SocketAddress remote) {
        return new CallOrigin(eventLoop, outputTurn, clientConnection, remote, "", true);
    }

    /** Frees the memory of the request before its response is complete, for a call that lasts. */
    public void releaseRequest() {
        releaseRequest.run();
    }

    private void complete() {
        isComplete = true;
        releaseRequest();
    }

    public void setListener(ExchangeListener newListener) {
        listener = newListener;
    }

    /**
     * Upgrades the connection to a websocket if the client requested that, and returns whether it did. Must be called
     * before anything is sent. Afterwards the client may send messages.
     */
    public boolean upgrade() {
        ResponseWriter webSocketWriter = responseWriter.upgrade(this);
        if (webSocketWriter != null) {
            responseWriter = webSocketWriter;
            isStream = true;
        }
        return webSocketWriter != null;
    }

    /** The parts of each message of a websocket need their size, and no final newline. */
    public boolean isWebSocket() {
        return responseWriter instanceof WebSocketResponseWriter;
    }

    /** Adds a header to the response, whose name must be in lower case. */
    public void addHeader(String name, String value) {
        headers.put(name, value);
    }

    /** Sends a complete response. May be called on any thread. */
    public void respond(HttpResponse response) {
        try {
            eventLoop.execute(() -> {
                if (!isComplete) {
                    complete();
                    responseWriter.respond(response.with(headers)).addListener(sent -> listener.onResponseWritten());
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("event loop already stopped", e); // all connections are closed
        }
    }

    /** Begins a response of unknown length. */
    public void beginResponse(int status, String contentType) {
        if (!isComplete) {
            isStream = true;
            responseWriter.beginResponse(
                    HttpResponse.of(status, contentType, new byte[0]).with(headers));
        }
    }

    public void sendChunk(byte[] chunk) {
        if (!isComplete) {
            pendingBytes += chunk.length;
            countWhenSent(responseWriter.sendChunk(chunk), chunk.length);
        }
    }

    /** See {@link ResponseWriter#needsSizeOfParts}. */
    public boolean needsSizeOfParts() {
        return responseWriter.needsSizeOfParts();
    }

    /**
     * Sends a part of a message.
     *
     * @param messageBytes of all its parts; 0 if that is not known
     * @param onWritten gets whether the part has left this member
     */
    public void sendPart(byte[] part, long messageBytes, boolean isFirst, boolean isLast, Consumer<Boolean> onWritten) {
        if (isComplete) {
            onWritten.accept(false);
            return;
        }
        pendingBytes += part.length;
        Future<?> written = responseWriter.sendPart(part, messageBytes, isFirst, isLast);
        countWhenSent(written, part.length);
        written.addListener(sent -> eventLoop.execute(() -> onWritten.accept(sent.isSuccess())));
    }

    private void countWhenSent(Future<?> written, int sizeBytes) {
        written.addListener(sent -> {
            boolean wasReady = isReady();
            pendingBytes -= sizeBytes;
            if (!wasReady && isReady()) {
                listener.onReady();
            }
            reportIfWritten();
        });
    }

    /** Whether the client can receive more chunks. {@link ExchangeListener#onReady} is called when it can again. */
    public boolean isReady() {
        return !isComplete && pendingBytes < PENDING_BYTES_MAX;
    }

    /** See {@link ResponseWriter#isClientReading}. */
    public boolean isClientReading() {
        return responseWriter.isClientReading();
    }

    public void endResponse() {
        if (!isComplete) {
            complete();
            responseWriter.endResponse();
            reportIfWritten();
        }
    }

    private void reportIfWritten() {
        if (isComplete && pendingBytes == 0) {
            listener.onResponseWritten();
        }
    }

    /** Frees the memory of what the client has not read, even if the response is complete. */
    public void reset() {
        responseWriter.reset();
    }

    boolean isComplete() {
        return isComplete;
    }

    void onWebSocketText(byte[] text) {
        if (!isComplete) {
            listener.onWebSocketText(text);
        }
    }

    void onDisconnect() {
        if (!isComplete) {
            complete();
            listener.onDisconnect();
        }
    }

    /**
     * The client has closed its direction of the connection. It may have left, so a call is cancelled as in etcd: it
     * could otherwise take a lock for nobody. Requests without a listener, such as health checks, are still answered.
     */
    void onInputClosed(Runnable closeConnection) {
        if (isStream) {
            closeConnection.run();
        } else if (!isComplete && listener != NO_LISTENER) {
            onDisconnect();
            var _ = responseWriter.respond(CANCELLED.with(headers));
        }
    }
}
