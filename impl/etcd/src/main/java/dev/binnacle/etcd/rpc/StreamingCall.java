package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.grpc.SharedEvent;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.token.Credentials;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of a streaming call. Owned by the event loop of its connection; only {@link #onEventLoop},
 * {@link #runOn} and {@link #closeAsync} may be called on other threads.
 */
public final class StreamingCall<R> extends ServedCall<R> {

    private Runnable onClose = () -> {};
    private Consumer<Status> beforeStatus = status -> {};

    StreamingCall(TransportCall<?, R> transport, MethodMetrics metrics, Authenticator authenticator) {
        super(transport, metrics, authenticator);
    }

    /** Counts responses of this stream in {@code memory}. */
    public UnreadResponses countResponsesIn(ClientMemory memory) {
        return new UnreadResponses(memory, transport, () -> close(EtcdErrors.RESPONSE_MEMORY_FULL));
    }

    /** Memory for which the stream is reset with {@code status} if its client stalls. */
    public Reservation reserveIn(ClientMemory memory, Status status) {
        return memory.newReservation(connection(), eventLoop, () -> reset(status))
                .excusedWhile(transport::isClientReading);
    }

    /** What the caller has shown. Nothing has judged it yet. */
    public Credentials credentials() {
        return authenticator.credentials(transport);
    }

    /**
     * Authenticates the caller and passes its credentials to {@code next} on the event loop. Ends the stream if the
     * caller may not call this method.
     */
    public void authenticate(Consumer<Credentials> next) {
        authenticate(credentials(), (caller, error) -> {
            audit(caller, null, error == null, error == null ? Status.OK : error);
            if (error == null) {
                next.accept(caller);
            } else {
                close(error);
            }
        });
    }

    /**
     * Authenticates the caller for handlers that respond to a rejection themselves. Calls back, with the error if there
     * is one, immediately while authentication is disabled, unless a token suggests that this member is behind.
     */
    public void authenticate(Credentials caller, BiConsumer<Credentials, @Nullable Status> callback) {
        if (caller.hasToken() || needsAdmission()) {
            admit(caller, this::onEventLoop, status -> callback.accept(caller, status.isOk() ? null : status));
        } else {
            callback.accept(caller, null);
        }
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
        return !isClosed() && transport.isReady();
    }

    public void send(R response) {
        if (!isClosed()) {
            transport.sendMessage(response);
            metrics.sent().inc();
        }
    }

    /** See {@link TransportCall#sendEvents}. */
    public void sendEvents(WatchResponse head, List<SharedEvent> events) {
        if (!isClosed()) {
            transport.sendEvents(head, events);
            metrics.sent().inc();
        }
    }

    /** For the next response. Nothing else may be sent until its last part is written. */
    public PartChannel openPartChannel(Reservation memory) {
        sendHeaders();
        return newPartChannel(memory);
    }

    /** Requests one more message from the client. */
    public void requestNext() {
        if (!isClosed()) {
            transport.request(1);
        }
    }

    /** Sends the headers, if not sent yet, without waiting for the first response. */
    public void sendHeaders() {
        transport.sendHeaders();
    }

    public void close(Status cause) {
        Status status = statusOf(cause);
        if (!isClosed()) {
            Consumer<Status> task = beforeStatus;
            beforeStatus = _ -> {}; // if the task fails, the stream is closed without it
            task.accept(status);
        }
        if (end(status)) {
            transport.close(status);
        }
    }

    /** Ends a new stream, and returns the listener for its {@link StreamHandler}. */
    public <Q> RequestListener<Q> refuse(Status status) {
        close(status);
        return _ -> {};
    }

    /** As {@link #close}, but the client does not receive what it has not read yet, and its memory is freed. */
    private void reset(Status status) {
        beforeStatus = _ -> {};
        close(status);
        eventLoop.execute(() -> transport.reset(Refusal.WATCH_NOT_READ.reset())); // after the status
    }

    /** The client has cancelled the call or disconnected. */
    void onCancel() {
        end(Refusal.ABANDONED);
    }

    private boolean end(Status status) {
        if (!markClosed(status)) {
            return false;
        }
        onClose.run();
        return true;
    }

    /** Ends the stream. May be called on any thread. */
    public void closeAsync(Status status) {
        onEventLoop(() -> close(status));
    }

    /** Runs {@code task} on the event loop. May be called on any thread. If the task throws, the stream ends. */
    public void onEventLoop(Runnable task) {
        tryPost(() -> runGuarded(task));
    }

    public void after(long delayNs, Runnable task) {
        var _ = eventLoop.schedule(() -> runGuarded(task), delayNs, TimeUnit.NANOSECONDS);
    }

    /** Runs {@code step}, which sends responses, in the turn of the connection. If it throws, the stream ends. */
    public void inTurn(Runnable step) {
        transport.origin().outputTurn().execute(() -> runGuarded(step));
    }

    /** Runs {@code task} on a thread of {@code executor}. If the task throws, the stream ends. */
    public void runOn(Executor executor, Runnable task) throws RejectedExecutionException {
        executor.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                closeAsync(report(e));
            }
        });
    }

    void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            close(report(e));
        }
    }

    /** Receives the client's messages. */
    public interface RequestListener<Q> {
        void onMessage(Q message);

        /** The client sends no more messages. */
        default void onHalfClose() {}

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
