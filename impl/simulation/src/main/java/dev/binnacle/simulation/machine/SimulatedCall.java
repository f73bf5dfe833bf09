package dev.binnacle.simulation.machine;

import dev.binnacle.etcd.grpc.CallMetadata;
import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientConnection;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Both ends of a gRPC call, with the order of events and the flow control that the services rely on. */
final class SimulatedCall<Q, R> extends TransportCall<Q, R> implements ClientCall<Q> {
    private static final Status DISCONNECTED = Status.UNAVAILABLE.withDescription("the connection was closed");

    private final ServedMethod.Handler<Q, R> handler;
    private final ClientCall.Listener<R> client;
    private final SimulatedExecutor loop;
    private final EventQueue events;
    private final Consumer<SimulatedCall<?, ?>> onEnd;

    private final Deque<Q> requests = new ArrayDeque<>();
    private TransportCall.Listener<Q> server = new TransportCall.Listener<>() {};
    private int requestedCount;
    private boolean isHalfClosePending;
    private boolean isReading = true;
    private boolean isEnded;
    private boolean isCancelled;

    SimulatedCall(
            ServedMethod<Q, R> method,
            Caller caller,
            ClientCall.Listener<R> client,
            SimulatedExecutor loop,
            EventQueue events,
            Consumer<SimulatedCall<?, ?>> onEnd) {
        // No time passes during a step, so a connection never uses up its turn.
        super(
                method.descriptor(),
                new CallOrigin(loop, Runnable::run, new ClientConnection(), null, caller.commonName(), false),
                new CallMetadata(
                        caller.token().isEmpty() ? null : caller.token(), caller.requiresLeader(), false, null));
        this.handler = method.handler();
        this.client = client;
        this.loop = loop;
        this.events = events;
        this.onEnd = onEnd;
    }

    void start() {
        onLoop(() -> server = handler.start(this));
    }

    private void onLoop(Runnable task) {
        loop.execute(() -> {
            if (!isEnded) {
                task.run();
            }
        });
    }

    private void toClient(Runnable task) {
        events.schedule(0, () -> {
            if (!isCancelled) {
                task.run();
            }
        });
    }

    private void deliver() {
        while (!isEnded && requestedCount > 0 && !requests.isEmpty()) {
            requestedCount--;
            server.onMessage(new ReceivedMessage<>(requests.remove(), Status.OK));
        }
        if (!isEnded && requests.isEmpty() && isHalfClosePending) {
            isHalfClosePending = false;
            server.onHalfClose();
        }
    }

    /** The connection breaks. */
    void disconnect() {
        end(DISCONNECTED, false);
    }

    private void end(Status status, boolean isComplete) {
        if (!isEnded) {
            isEnded = true;
            toClient(() -> client.onClose(status));
            loop.execute(() -> {
                server.onEnd(!isComplete);
                onEnd.accept(this);
            });
        }
    }

    // ---- the client's end

    @Override
    public void send(Q request) {
        requests.add(request);
        onLoop(this::deliver);
    }

    @Override
    public void halfClose() {
        isHalfClosePending = true;
        onLoop(this::deliver);
    }

    @Override
    public void cancel() {
        isCancelled = true;
        end(Status.CANCELLED, false);
    }

    @Override
    public void setReading(boolean reads) {
        if (reads && !isReading) {
            onLoop(() -> server.onReady());
        }
        isReading = reads;
    }

    // ---- the member's end

    @Override
    public void request(int count) {
        requestedCount += count;
        onLoop(this::deliver);
    }

    @Override
    public void sendMessage(R response) {
        if (!isEnded) {
            toClient(() -> client.onMessage(response));
        }
    }

    @Override
    public void close(Status status) {
        end(status, true);
    }

    @Override
    public boolean isReady() {
        return isReading && !isEnded;
    }

    boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public PartWriter newPartWriter() {
        return new WholeMessageWriter<>(this);
    }

    @Override
    public void reset(Http2Error error) {
        disconnect();
    }
}
