package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.api.WatchResponse;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import java.util.List;

/**
 * A call as its handler gets it from any transport: gRPC, the JSON gateway or the simulation. Owned by the event loop
 * of its origin.
 */
public abstract class TransportCall<Q, R> {
    /** Before each message of gRPC: whether it is compressed (1 byte) and its size (4). */
    public static final int PREFIX_BYTES = 5;

    private final MethodDescriptor<Q, R> method;
    private final CallOrigin origin;
    private final CallMetadata metadata;
    private final long arrivalNs = System.nanoTime();

    /** What the client does. */
    public interface Listener<Q> {
        default void onMessage(ReceivedMessage<Q> message) {}

        /** The client sends no more messages. */
        default void onHalfClose() {}

        /** The client can receive more responses. */
        default void onReady() {}

        /** The transport holds nothing of the call any more. Unless it is cancelled, its status has left. */
        default void onEnd(boolean isCancelled) {}
    }

    protected TransportCall(MethodDescriptor<Q, R> method, CallOrigin origin, CallMetadata metadata) {
        this.method = method;
        this.origin = origin;
        this.metadata = metadata;
    }

    public final MethodDescriptor<Q, R> method() {
        return method;
    }

    public final CallOrigin origin() {
        return origin;
    }

    public final CallMetadata metadata() {
        return metadata;
    }

    /** For the metrics, which include the wait for memory. */
    public final long arrivalNs() {
        return arrivalNs;
    }

    /** Lets the listener get so many further messages. */
    public abstract void request(int count);

    /** Sends the headers without waiting for the first response. */
    public void sendHeaders() {}

    public abstract void sendMessage(R response);

    /** For a watch: sends {@code head} with these events, which other calls share. */
    @SuppressWarnings("unchecked") // it is the type of the responses
    public void sendEvents(WatchResponse head, List<SharedEvent> events) {
        WatchResponse.Builder response = head.toBuilder();
        events.forEach(event -> response.addEvents(event.message()));
        sendMessage((R) response.build());
    }

    /** For the next response. Nothing else may be sent until its last part is written. */
    public abstract PartWriter newPartWriter();

    /** Whether the client can receive more responses. */
    public abstract boolean isReady();

    /** Whether responses that have not left wait only for those of other calls of the connection. */
    public boolean isClientReading() {
        return false;
    }

    public abstract void close(Status status);

    /** Ends the call without waiting for its client, to free the memory of what that has not read. */
    public abstract void reset(Http2Error error);
}
