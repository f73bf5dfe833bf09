package dev.binnacle.etcd.rpc;

import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.direct.PartWriter;
import dev.binnacle.etcd.http.ClientMemory;
import dev.binnacle.etcd.token.VerifiedIdentity;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Principal;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.Command;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The response to one unary call. May be given on any thread, but is written on the event loop of the connection: the
 * member's thread only enqueues it, and the responses of a batch are flushed together.
 */
public final class UnaryCall<R> {
    private static final Logger LOG = LoggerFactory.getLogger(UnaryCall.class);

    private final ServerCall<?, R> serverCall;
    private final EventExecutor eventLoop;
    private final MethodMetrics metrics;
    private final UnreadResponses memory;
    private final PartWriter.Source partWriters;
    private final long startNs = System.nanoTime();
    private @Nullable Object request; // for the log of slow calls
    private boolean isResponseCounted; // set before the result is passed to the event loop
    private volatile boolean isClosed; // written by the event loop
    private VerifiedIdentity identity = VerifiedIdentity.ANONYMOUS; // set before the handler is called

    UnaryCall(ServerCall<?, R> serverCall, EventExecutor eventLoop, MethodMetrics metrics, ClientMemory memory) {
        this.memory = new UnreadResponses(memory, serverCall, eventLoop, () -> {});
        this.partWriters = WholeMessageWriter.sourceFor(serverCall);
        this.serverCall = serverCall;
        this.eventLoop = eventLoop;
        this.metrics = metrics;
    }

    void setRequest(Object message) {
        request = message;
    }

    /** Authenticates the caller and, if it may call this method, runs {@code next} on the event loop. */
    void authenticate(Authenticator authenticator, Metadata headers, Runnable next) {
        authenticator.authenticate(serverCall, headers, (authenticated, error) -> {
            if (error == null) {
                onEventLoop(() -> {
                    identity = authenticated;
                    next.run();
                });
            } else {
                fail(error);
            }
        });
    }

    /** The caller's identity; anonymous while authentication is disabled. */
    public VerifiedIdentity identity() {
        return identity;
    }

    /** The caller as of these users and roles; anonymous while authentication is disabled. */
    public Principal principal(AuthState authState) {
        return identity.principalAt(authState);
    }

    /** Adds the caller to the command. While authentication is enabled, commands without a caller are rejected. */
    public Command withPrincipal(Command command) {
        return identity.withPrincipal(command);
    }

    /** Runs a long task on {@code executor}. The call fails if the task throws or the executor is full. */
    public void runOn(Executor executor, Runnable task) {
        try {
            executor.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    fail(e);
                }
            });
        } catch (RejectedExecutionException e) {
            fail(EtcdErrors.TOO_MANY_REQUESTS);
        }
    }

    /** Reserves the memory of the response before {@link #send}. The call must then be answered, even if closed. */
    public boolean tryReserve(long sizeBytes) {
        boolean isReserved = memory.tryReserve(sizeBytes);
        isResponseCounted = isReserved;
        return isReserved;
    }

    public void send(R response) {
        if (isResponseCounted || memory.tryAdd(((MessageLite) response).getSerializedSize())) {
            onEventLoop(() -> close(response, Status.OK));
        } else {
            fail(EtcdErrors.RESPONSE_MEMORY_FULL);
        }
    }

    /** What {@link #tryReserve} needs for the result. */
    public long sizeOf(Result result) {
        return memory.sizeOf(result);
    }

    public boolean isJson() {
        return memory.isJson();
    }

    /**
     * Answers with a message that {@code send} writes in parts. Its memory must be reserved.
     *
     * @param summary the message without its keys, for the log
     * @param send runs once, on the event loop; or with null on any thread, if the call has ended
     */
    public void sendInParts(Object summary, long sizeBytes, Consumer<@Nullable PartChannel> send) {
        try {
            eventLoop.execute(() -> send.accept(openChannel(summary, sizeBytes)));
        } catch (RejectedExecutionException e) {
            send.accept(null); // all connections are closed
        }
    }

    private @Nullable PartChannel openChannel(Object summary, long sizeBytes) {
        if (!markClosed(summary, sizeBytes, Status.OK)) {
            return null;
        }
        metrics.countSent();
        return new PartChannel(partWriters.newPartWriter(), eventLoop, PartChannel.describe(serverCall), memory::renew);
    }

    /** Whether a response would come too late. */
    public boolean isClosed() {
        return isClosed;
    }

    public void fail(Status status) {
        onEventLoop(() -> close(null, status));
    }

    /** Logs an internal error and fails the call without details for the client. */
    public void fail(Throwable exception) {
        LOG.error("{} failed", serverCall.getMethodDescriptor().getFullMethodName(), exception);
        fail(EtcdErrors.INTERNAL_ERROR);
    }

    /**
     * Creates a callback for the member. A failure fails the call; a result is passed to {@code next} on the event
     * loop.
     */
    public <T> ResponseCallback<T> onResult(ResultHandler<T> next) {
        return (value, failure) -> {
            if (failure != null) {
                fail(EtcdErrors.of(failure));
            } else {
                onEventLoop(() -> handle(next, value));
            }
        };
    }

    /** As {@link #onResult} for responses of the store: an error in the response fails the call. */
    public <T extends Result> ResponseCallback<StoreResponse> onStoreResult(Class<T> type, StoreResultHandler<T> next) {
        ResponseCallback<StoreResponse> onEventLoop = onResult(response -> handleStoreResponse(response, type, next));
        return (response, failure) -> {
            // Counted here, because the store can create responses faster than the event loop writes them.
            if (response == null || memory.tryAdd(response.result().sizeBytes())) {
                isResponseCounted = true;
                onEventLoop.accept(response, failure);
            } else {
                fail(EtcdErrors.RESPONSE_MEMORY_FULL);
            }
        };
    }

    public <T extends Result> void handleStoreResponse(
            StoreResponse storeResponse, Class<T> type, StoreResultHandler<T> next) {
        if (storeResponse.result() instanceof Result.Refused refused) {
            fail(EtcdErrors.of(refused.error()));
        } else {
            next.handle(storeResponse.revision(), type.cast(storeResponse.result()));
        }
    }

    @SuppressWarnings("NullAway") // the value is non-null if the failure is null
    private <T> void handle(ResultHandler<T> next, @Nullable T value) {
        try {
            next.handle(value);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void onEventLoop(Runnable task) {
        if (eventLoop.inEventLoop()) {
            task.run();
            return;
        }
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("event loop already stopped", e); // all connections are closed
        }
    }

    /** Returns false if the call has already ended. */
    private boolean markClosed(@Nullable Object response, long responseSizeBytes, Status status) {
        if (isClosed) {
            memory.release();
            return false;
        }
        isClosed = true;
        long durationNs = System.nanoTime() - startNs;
        metrics.recordHandled(status.getCode(), durationNs);
        metrics.logIfRefused(serverCall, status, startNs + durationNs);
        if (metrics.isSlow(durationNs)) {
            SlowCallLog.write(
                    serverCall, request, response, responseSizeBytes, durationNs, metrics.waitsDuring(durationNs));
        }
        request = null;
        return true;
    }

    private void close(@Nullable R response, Status status) {
        if (!markClosed(response, SlowCallLog.sizeOf(response), status)) {
            return;
        }
        try {
            if (response != null) {
                serverCall.sendHeaders(new Metadata());
                serverCall.sendMessage(response);
                metrics.countSent();
            }
            serverCall.close(status, new Metadata());
        } catch (RuntimeException e) {
            LOG.warn(
                    "cannot send the response of {}",
                    serverCall.getMethodDescriptor().getFullMethodName(),
                    e);
        }
    }

    /** The response has left this member. */
    void onComplete() {
        memory.release();
    }

    /** The client has cancelled the call or disconnected. */
    void onCancel() {
        onComplete();
        if (!isClosed) {
            isClosed = true;
            metrics.recordHandled(Status.Code.CANCELLED, System.nanoTime() - startNs);
        }
    }

    /** Handles the result of a request. */
    @FunctionalInterface
    public interface ResultHandler<T> {
        void handle(T value);
    }

    /** Handles the result of a command and the revision after it. */
    @FunctionalInterface
    public interface StoreResultHandler<T> {
        void handle(long revision, T result);
    }
}
