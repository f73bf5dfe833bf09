package dev.binnacle.simulation.machine;

import dev.binnacle.etcd.grpc.CallMetadata;
import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientConnection;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Both ends of a gRPC call, with the order of events and the flow control that the services rely on. */
final class SimulatedCall<Q, R> extends TransportCall<Q, R> implements ClientCall<Q> {
    private static final Status DISCONNECTED = Status.UNAVAILABLE.withDescription("the connection was closed");

    private final ServerMethodDefinition<ReceivedMessage<Q>, R> method;
    private final ClientCall.Listener<R> client;
    private final SimulatedExecutor loop;
    private final EventQueue events;
    private final Consumer<SimulatedCall<?, ?>> onEnd;
    private final CallOrigin origin;
    private final Metadata headers = new Metadata();
    private final Deque<Q> requests = new ArrayDeque<>();
    private ServerCall.Listener<ReceivedMessage<Q>> server = new ServerCall.Listener<>() {};
    private int requestedCount;
    private boolean isHalfClosePending;
    private boolean isReading = true;
    private boolean isEnded;
    private boolean isCancelled;

    SimulatedCall(
            ServerMethodDefinition<ReceivedMessage<Q>, R> method,
            Caller caller,
            ClientCall.Listener<R> client,
            SimulatedExecutor loop,
            EventQueue events,
            Consumer<SimulatedCall<?, ?>> onEnd) {
        this.method = method;
        this.client = client;
        this.loop = loop;
        this.events = events;
        this.onEnd = onEnd;
        // No time passes during a step, so a connection never uses up its turn.
        this.origin = new CallOrigin(loop, Runnable::run, new ClientConnection(), null, caller.commonName(), false);
        if (!caller.token().isEmpty()) {
            headers.put(CallMetadata.TOKEN, caller.token());
        }
        if (caller.requiresLeader()) {
            headers.put(CallMetadata.HAS_LEADER, "true");
        }
    }

    void start() {
        onLoop(() -> server = method.getServerCallHandler().startCall(this, headers));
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
                if (isComplete) {
                    server.onComplete();
                } else {
                    server.onCancel();
                }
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
    public void sendHeaders(Metadata responseHeaders) {}

    @Override
    public void sendMessage(R response) {
        if (!isEnded) {
            toClient(() -> client.onMessage(response));
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        end(status, true);
    }

    @Override
    public boolean isReady() {
        return isReading && !isEnded;
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public CallOrigin origin() {
        return origin;
    }

    @Override
    public PartWriter newPartWriter() {
        return new WholeMessageWriter<>(this);
    }

    @Override
    public void reset(Http2Error error) {
        disconnect();
    }

    @Override
    public MethodDescriptor<ReceivedMessage<Q>, R> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }
}
