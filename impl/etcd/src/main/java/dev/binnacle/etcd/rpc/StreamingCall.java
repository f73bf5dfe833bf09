package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.token.Credentials;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server's side of a streaming call. Owned by the event loop of its connection; only {@link #onEventLoop},
 * {@link #runOn} and {@link #closeAsync} may be called on other threads.
 */
public final class StreamingCall<R> {
    private static final Logger LOG = LoggerFactory.getLogger(StreamingCall.class);

    private final TransportCall<?, R> serverCall;
    private final EventExecutor eventLoop;

    private final MethodMetrics metrics;
    private final Authenticator authenticator;
    private final Metadata headers;

    private final long startNs = System.nanoTime();
    private boolean hasSentHeaders;
    private boolean isClosed;
    private Runnable onClose = () -> {};
    private Consumer<Status> beforeStatus = status -> {};

    StreamingCall(
            TransportCall<?, R> serverCall, MethodMetrics metrics, Authenticator authenticator, Metadata headers) {
        this.serverCall = serverCall;
        this.eventLoop = serverCall.origin().eventLoop();
        this.metrics = metrics;
        this.authenticator = authenticator;
        this.headers = headers;
    }

    /** Counts responses of this stream in {@code memory}. */
    public UnreadResponses countResponsesIn(ClientMemory memory) {
        return new UnreadResponses(memory, serverCall, () -> close(EtcdErrors.RESPONSE_MEMORY_FULL));
    }

    public ClientConnection connection() {
        return serverCall.origin().connection();
    }

    /** Memory for which the stream is reset with {@code status} if its client stalls. */
    public Reservation reserveIn(ClientMemory memory, Status status) {
        return memory.newReservation(connection(), eventLoop, () -> reset(status));
    }

    boolean requiresLeader() {
        return CallPreconditions.requiresLeader(headers);
    }

    /** What the caller has shown. Nothing has judged it yet. */
    public Credentials credentials() {
        return authenticator.credentials(serverCall, headers);
    }

    /**
     * Authenticates the caller and passes its credentials to {@code next} on the event loop. Ends the stream if the
     * caller may not call this method.
     */
    public void authenticate(Consumer<Credentials> next) {
        authenticate((caller, error) -> {
            if (AuditLog.covers(serverCall.getMethodDescriptor())) {
                authenticator
                        .auditLog()
                        .record(
                                serverCall,
                                caller.login().user(),
                                null,
                                error == null,
                                error == null ? Status.OK : error);
            }
            if (error == null) {
                next.accept(caller);
            } else {
                close(error);
            }
        });
    }

    /**
     * Authenticates the caller for handlers that respond to a rejection themselves. Calls back immediately while
     * authentication is disabled, unless a token suggests that this member is behind.
     */
    public void authenticate(AuthenticationCallback callback) {
        authenticate(credentials(), callback);
    }

    public void authenticate(Credentials caller, AuthenticationCallback callback) {
        if (caller.hasToken() || authenticator.isRequired(serverCall.getMethodDescriptor())) {
            authenticator.admit(
                    serverCall.getMethodDescriptor(),
                    caller,
                    status -> onEventLoop(() -> callback.accept(caller, status.isOk() ? null : status)));
        } else {
            callback.accept(caller, null);
        }
    }

    /** Receives the credentials of the caller, and the error if the call is rejected. */
    @FunctionalInterface
    public interface AuthenticationCallback {
        void accept(Credentials caller, @Nullable Status error);
    }

    /** Runs {@code task} once when the stream ends for any reason. */
    public void onClose(Runnable task) {
        Runnable previous = onClose;
        onClose = () -> {
            previous.run();
            task.run();
        };
    }

    /** Runs {@code task} once if the member ends the stream with a status. The task can send the last responses. */
    public void beforeStatus(Consumer<Status> task) {
        beforeStatus = task;
    }

    /** Whether the client can receive more responses. {@link RequestListener#onReady} is called when it can again. */
    public boolean isReady() {
        return !isClosed && serverCall.isReady();
    }

    public boolean isClosed() {
        return isClosed;
    }

    public void send(R response) {
        if (isClosed) {
            return;
        }
        sendHeaders();
        serverCall.sendMessage(response);
        metrics.countSent();
    }

    /** As {@link #send}, for a response whose fields are already encoded. Other streams may share the arrays. */
    public void sendEncoded(List<byte[]> fields) {
        if (!isClosed) {
            sendHeaders();
            serverCall.sendEncoded(fields);
            metrics.countSent();
        }
    }

    /**
     * Whether a request may be read before the earlier ones have responses. Invalid JSON ends its stream at once, which
     * would lose them.
     */
    public boolean mayReadAhead() {
        return !isJson();
    }

    public boolean isJson() {
        return serverCall.origin().isJson();
    }

    /** For the next response. Nothing else may be sent until its last part is written. */
    public PartChannel openPartChannel(Reservation memory) {
        sendHeaders();
        metrics.countSent();
        return PartChannel.of(serverCall, memory);
    }

    /** Requests one more message from the client. */
    public void requestNext() {
        if (!isClosed) {
            serverCall.request(1);
        }
    }

    /** Sends the headers, if not sent yet, without waiting for the first response. */
    public void sendHeaders() {
        if (!hasSentHeaders) {
            hasSentHeaders = true;
            serverCall.sendHeaders(new Metadata());
        }
    }

    public void close(Status cause) {
        Status status = Refusal.forMethod(serverCall.getMethodDescriptor().getFullMethodName(), cause);
        if (!isClosed) {
            Consumer<Status> task = beforeStatus;
            beforeStatus = _ -> {}; // if the task fails, the stream is closed without it
            task.accept(status);
        }
        if (markClosed(status.getCode())) {
            metrics.logIfRefused(serverCall, cause, System.nanoTime());
            serverCall.close(status, new Metadata());
        }
    }

    /** Ends a new stream, and returns the listener for its {@link StreamHandler}. */
    public <Q> RequestListener<Q> refuse(Status status) {
        close(status);
        return new RequestListener<>() {
            @Override
            public void onMessage(Q message) {}

            @Override
            public void onHalfClose() {}
        };
    }

    /** As {@link #close}, but the client does not receive what it has not read yet, and its memory is freed. */
    private void reset(Status status) {
        beforeStatus = _ -> {};
        close(status);
        eventLoop.execute(() -> serverCall.reset(Refusal.WATCH_NOT_READ.reset())); // after the status
    }

    /** The client has cancelled the call or disconnected. */
    void onCancel() {
        markClosed(Status.Code.CANCELLED);
    }

    private boolean markClosed(Status.Code code) {
        if (isClosed) {
            return false;
        }
        isClosed = true;
        metrics.recordHandled(code, System.nanoTime() - startNs);
        onClose.run();
        return true;
    }

    /** Ends the stream. May be called on any thread. */
    public void closeAsync(Status status) {
        onEventLoop(() -> close(status));
    }

    /** Runs {@code task} on the event loop. May be called on any thread. If the task throws, the stream ends. */
    public void onEventLoop(Runnable task) {
        try {
            eventLoop.execute(() -> runGuarded(task));
        } catch (RejectedExecutionException e) {
            LOG.debug("event loop already stopped", e); // all connections are closed
        }
    }

    /** Runs {@code step}, which sends responses, in the turn of the connection. If it throws, the stream ends. */
    public void inTurn(Runnable step) {
        serverCall.origin().outputTurn().execute(() -> runGuarded(step));
    }

    /** Runs {@code task} on a thread of {@code executor}. If the task throws, the stream ends. */
    public void runOn(Executor executor, Runnable task) throws RejectedExecutionException {
        executor.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                closeAsync(UnexpectedFailures.report(serverCall, e));
            }
        });
    }

    void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            close(UnexpectedFailures.report(serverCall, e));
        }
    }

    /** Receives the client's messages. */
    public interface RequestListener<Q> {
        void onMessage(Q message);

        /** The client sends no more messages. */
        void onHalfClose();

        /** The client can receive more responses. */
        default void onReady() {}

        /** All responses have left this member, or were discarded. */
        default void onEnd() {}
    }

    /** Accepts a new stream. */
    @FunctionalInterface
    public interface StreamHandler<Q, R> {
        RequestListener<Q> open(StreamingCall<R> stream);
    }
}
