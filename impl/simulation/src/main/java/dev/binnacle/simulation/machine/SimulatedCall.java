package dev.binnacle.simulation.machine;

import dev.binnacle.etcd.http.SharedPortNegotiator;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.rpc.ReceivedMessage;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Both ends of a gRPC call, with the order of events and the flow control that the services rely on. */
final class SimulatedCall<Q, R> extends ServerCall<ReceivedMessage<Q>, R> implements ClientCall<Q> {
    private static final Status DISCONNECTED = Status.UNAVAILABLE.withDescription("the connection was closed");

    private final ServerMethodDefinition<ReceivedMessage<Q>, R> method;
    private final ClientCall.Listener<R> client;
    private final SimulatedExecutor loop;
    private final EventQueue events;
    private final Consumer<SimulatedCall<?, ?>> onEnd;
    private final Attributes attributes;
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
        Attributes.Builder builder = Attributes.newBuilder()
                .set(SharedPortNegotiator.EVENT_LOOP, loop)
                .set(SharedPortNegotiator.CALL_RESET, error -> this::disconnect)
                .set(SharedPortNegotiator.CONNECTION, new ClientConnection());
        this.attributes = (caller.commonName().isEmpty()
                        ? builder
                        : builder.set(SharedPortNegotiator.COMMON_NAME, caller.commonName()))
                .build();
        if (!caller.token().isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), caller.token());
        }
        if (caller.requiresLeader()) {
            headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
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
    public Attributes getAttributes() {
        return attributes;
    }

    @Override
    public MethodDescriptor<ReceivedMessage<Q>, R> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }
}
