package dev.binnacle.etcd.rpc;

import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import io.grpc.Status;
import java.util.Optional;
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
public final class UnaryCall<R> extends ServedCall<R> {
    private static final Logger LOG = LoggerFactory.getLogger(UnaryCall.class);

    /** Bounds the repetitions of a command that changes of users or roles overtake. */
    private static final int ATTEMPTS_MAX = 10;

    private final UnreadResponses memory;

    private @Nullable Object request; // for the log of slow calls

    private boolean isResponseCounted; // set before the result is passed to the event loop

    private @Nullable Credentials credentials; // null until a state has required them

    // owned by the event loop
    private @Nullable Runnable handler; // null once the call has ended
    private @Nullable AuthState rulesOfAttempt;
    private @Nullable Reservation commandMemory; // awaited for the next attempt
    private int attemptCount;
    private boolean isAdmitted;
    private @Nullable Object auditedRequest; // null once it is logged

    UnaryCall(TransportCall<?, R> transport, MethodMetrics metrics, ClientMemory memory, Authenticator authenticator) {
        super(transport, metrics, authenticator);
        this.memory = new UnreadResponses(memory, transport, () -> {});
    }

    void setRequest(Object message) {
        request = message;
    }

    /** Runs {@code next} on the event loop if the caller may use this method. */
    void start(Runnable next) {
        handler = next;
        auditedRequest = AuditLog.covers(method()) ? request : null;
        attempt(next);
    }

    private void attempt(Runnable next) {
        attemptCount++;
        rulesOfAttempt = authenticator.rules();
        if (!needsAdmission()) {
            isAdmitted = true;
            next.run();
            return;
        }
        admit(credentials(), this::onEventLoop, status -> {
            isAdmitted = status.isOk();
            if (isAdmitted) {
                next.run();
            } else {
                fail(status);
            }
        });
    }

    /**
     * A command has had no effect if it was judged by other rules than those of its entry. The new rules then decide.
     */
    @SuppressWarnings("ReferenceEquality") // changed rules are a new object
    private boolean tryRepeat(Result result) {
        boolean isOvertaken = result instanceof Result.Refused refused
                && (refused.error() == StoreError.AUTH_OLD_REVISION || refused.error() == StoreError.USER_EMPTY)
                && authenticator.rules() != rulesOfAttempt;
        Runnable next = handler;
        if (!isOvertaken || next == null || isClosed() || attemptCount == ATTEMPTS_MAX) {
            return false;
        }
        attempt(next);
        return true;
    }

    public Credentials credentials() {
        if (credentials == null) {
            credentials = authenticator.credentials(transport);
        }
        return credentials;
    }

    /** The error if the caller may not execute the operation in {@code view}, otherwise empty. */
    public Optional<StoreError> checkPermission(View view, TxnOp operation) {
        return view.authState().isEnabled()
                ? credentials().check(view, principal -> view.checkPermission(principal, operation))
                : Optional.empty();
    }

    /** Fails the call unless the caller may use this method in {@code view}. Returns whether it may. */
    public boolean admitsIn(View view) {
        return !view.authState().isEnabled() || passes(MethodAccess.of(method()).check(credentials(), view));
    }

    /** As {@link #admitsIn(View)}, for a request that needs more. */
    public boolean admitsIn(View view, Credentials.Requirement requirement) {
        return !view.authState().isEnabled() || passes(credentials().check(view, requirement));
    }

    private boolean passes(Optional<StoreError> error) {
        error.map(EtcdErrors::of).ifPresent(this::fail);
        return error.isEmpty();
    }

    /** As {@link #onResult}, for a view in which the caller must be allowed to use this method. */
    public ResponseCallback<View> onView(Consumer<View> next) {
        return onResult(view -> {
            if (admitsIn(view)) {
                next.accept(view);
            }
        });
    }

    /** Adds the caller to the command. While authentication is enabled, commands without a caller are rejected. */
    public Command withPrincipal(Command command) {
        return credentials == null ? command : credentials.withPrincipal(command);
    }

    /** Runs a long task unless the call ends first. The call fails if the task throws or the executor is full. */
    public void runOn(Executor executor, Runnable task) {
        try {
            executor.execute(() -> {
                try {
                    if (!isClosed()) {
                        task.run();
                    }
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
        if (isResponseCounted || tryCount(((MessageLite) response).getSerializedSize())) {
            onEventLoop(() -> close(response, Refusal.SUCCESS));
        } else {
            fail(EtcdErrors.RESPONSE_MEMORY_FULL);
        }
    }

    /** Counts a response that exists already, and so cannot wait. The call must then be answered, even if closed. */
    public boolean tryCount(long sizeBytes) {
        boolean isCounted = memory.tryCount(sizeBytes);
        isResponseCounted = isCounted;
        return isCounted;
    }

    /**
     * Reserves the memory of a write and of its response, on the event loop. If it returns null, the call waits, and
     * its handler runs again when there is room. So the checks before a write are never older than its wait.
     *
     * @return what the command holds until it is applied
     */
    public @Nullable Reservation reserveForWrite(ClientMemory share, long commandBytes, long responseBytes) {
        if (!memory.tryReserve(responseBytes)) {
            releaseCommand(); // no call waits while it holds a later share
            memory.await(responseBytes, this::repeatAfterWait);
            return null;
        }
        Reservation reserved = commandMemory == null ? share.newReservation(connection()) : commandMemory;
        if (reserved.tryAdd(Math.max(0, commandBytes - reserved.sizeBytes()))) {
            commandMemory = null;
            return reserved;
        }
        reserved.release();
        commandMemory = reserved;
        reserved.await(commandBytes, this::repeatAfterWait);
        return null;
    }

    private void repeatAfterWait(boolean isReserved) {
        tryPost(() -> {
            if (!isReserved) {
                fail(memory.reservation().isAbandoned() ? Refusal.ABANDONED : EtcdErrors.STOPPED);
            } else if (handler == null || isClosed()) {
                fail(Refusal.ABANDONED);
            } else {
                attemptCount--; // no command was overtaken
                attempt(handler);
            }
        });
    }

    private void releaseCommand() {
        Reservation awaited = commandMemory;
        commandMemory = null;
        if (awaited != null) {
            awaited.close();
        }
    }

    public UnreadResponses memory() {
        return memory;
    }

    /** What {@link #tryReserve} needs for the result. */
    public long sizeOf(Result result) {
        return memory.sizeOf(result);
    }

    /**
     * Answers with a message that {@code send} writes in parts. Its memory must be reserved.
     *
     * @param summary the message without its keys, for the log
     * @param send runs once, on the event loop; or with null on any thread, if the call has ended
     */
    public void sendInParts(Object summary, long sizeBytes, Consumer<@Nullable PartChannel> send) {
        Runnable begin =
                () -> send.accept(end(summary, sizeBytes, Status.OK) ? newPartChannel(memory.reservation()) : null);
        if (!tryPost(begin)) {
            send.accept(null);
        }
    }

    public void fail(Status cause) {
        Status status = statusOf(cause);
        onEventLoop(() -> close(null, status));
    }

    public void fail(Throwable exception) {
        fail(report(exception));
    }

    /**
     * Creates a callback for the member. A failure fails the call; a result is passed to {@code next} on the event
     * loop.
     */
    public <T> ResponseCallback<T> onResult(Consumer<T> next) {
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
        ResponseCallback<StoreResponse> onEventLoop = onResult(response -> {
            if (!tryRepeat(response.result())) {
                handleStoreResponse(response, type, next);
            }
        });
        return (response, failure) -> {
            // Counted here, because the store can create responses faster than the event loop writes them.
            if (response == null || tryCount(response.result().sizeBytes())) {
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
    private <T> void handle(Consumer<T> next, @Nullable T value) {
        try {
            next.accept(value);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void onEventLoop(Runnable task) {
        if (eventLoop.inEventLoop()) {
            task.run();
        } else {
            tryPost(task);
        }
    }

    /** Returns false if the call has already ended. */
    private boolean end(@Nullable Object response, long responseSizeBytes, Status status) {
        handler = null;
        releaseCommand();
        if (auditedRequest != null) { // also if the client has left
            audit(credentials(), auditedRequest, isAdmitted, status);
            auditedRequest = null;
        }
        if (!markClosed(status)) {
            memory.release();
            return false;
        }
        long durationNs = System.nanoTime() - startNs;
        if (durationNs > metrics.slowCalls().durationNsMin()) {
            SlowCallLog.write(
                    transport,
                    request,
                    response,
                    responseSizeBytes,
                    durationNs,
                    metrics.slowCalls().waits().apply(durationNs));
        }
        request = null;
        return true;
    }

    private void close(@Nullable R response, Status status) {
        if (!end(response, SlowCallLog.sizeOf(response), status)) {
            return;
        }
        try {
            if (response != null) {
                memory.reservation().setWaitingForClient(true);

                transport.sendMessage(response);
                metrics.sent().inc();
            }
            transport.close(status);
        } catch (RuntimeException e) {
            LOG.warn("cannot send the response of {}", method().getFullMethodName(), e);
        }
    }

    /** The response has left this member, or the client has cancelled the call or disconnected. */
    void onEnd(boolean isCancelled) {
        if (isCancelled && markClosed(Refusal.ABANDONED)) {
            request = null;
            releaseCommand();
        }
        memory.reservation().close();
    }

    /** Handles the result of a command and the revision after it. */
    @FunctionalInterface
    public interface StoreResultHandler<T> {
        void handle(long revision, T result);
    }
}
