package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.store.BackendClosedException;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What unary and streaming calls have in common. Its methods may be called on any thread. */
public abstract sealed class ServedCall<R> permits UnaryCall, StreamingCall {
    private static final Logger LOG = LoggerFactory.getLogger(ServedCall.class);

    final TransportCall<?, R> transport;
    final EventExecutor eventLoop;
    final MethodMetrics metrics;
    final Authenticator authenticator;
    final long startNs;
    private volatile boolean isClosed; // written by the event loop

    ServedCall(TransportCall<?, R> transport, MethodMetrics metrics, Authenticator authenticator) {
        this.transport = transport;
        this.startNs = transport.arrivalNs();
        this.eventLoop = transport.origin().eventLoop();
        this.metrics = metrics;
        this.authenticator = authenticator;
        metrics.started().inc();
    }

    public final MethodDescriptor<?, R> method() {
        return transport.method();
    }

    public final ClientConnection connection() {
        return transport.origin().connection();
    }

    public final boolean isJson() {
        return transport.origin().isJson();
    }

    /** Whether a response would come too late. */
    public final boolean isClosed() {
        return isClosed;
    }

    /** Whether the caller must be judged before this method serves it. */
    final boolean needsAdmission() {
        return authenticator.isRequired(method());
    }

    /** Passes OK or the refusal to {@code next}, which {@code eventLoop} runs. */
    final void admit(Credentials caller, Executor eventLoop, Consumer<Status> next) {
        authenticator.admit(method(), caller, status -> eventLoop.execute(() -> next.accept(status)));
    }

    final void audit(Credentials caller, @Nullable Object request, boolean isAdmitted, Status status) {
        if (AuditLog.covers(method())) {
            authenticator.auditLog().record(transport, caller.login().user(), request, isAdmitted, status);
        }
    }

    /** The status that the client of this method gets. */
    final Status statusOf(Status cause) {
        return Refusal.forMethod(method().getFullMethodName(), cause);
    }

    /** Counts the end of the call, on the event loop. Returns false if it has already ended. */
    final boolean markClosed(Status status) {
        if (isClosed) {
            return false;
        }
        isClosed = true;
        long nowNs = System.nanoTime();
        metrics.recordHandled(status.getCode(), nowNs - startNs);
        metrics.refusals().record(transport, status, nowNs);
        return true;
    }

    /** Runs {@code task} later on the event loop. Returns false if all connections are closed. */
    final boolean tryPost(Runnable task) {
        try {
            eventLoop.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * What the client hears when the handler throws. A closed database means that the member stops, for a reason that
     * it has logged, and the client should try another member. Anything else is a bug, whose details only the log gets.
     */
    final Status report(Throwable exception) {
        if (exception instanceof BackendClosedException) {
            return EtcdErrors.STOPPED;
        }
        LOG.error("{} failed", transport.method().getFullMethodName(), exception);
        return EtcdErrors.INTERNAL_ERROR;
    }

    /** @param memory what the call holds for the positions of the message */
    final PartChannel newPartChannel(Reservation memory) {
        metrics.sent().inc();
        CallOrigin origin = transport.origin();
        String description = "/" + transport.method().getFullMethodName() + " to " + origin.remote();
        return new PartChannel(transport.newPartWriter(), eventLoop, origin.outputTurn(), description, memory);
    }
}
