package dev.binnacle.etcd.direct;

import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import org.jspecify.annotations.Nullable;

/**
 * A call of {@link DirectCallHandler}. The handler of its method sees no difference to one of gRPC. Owned by the event
 * loop.
 */
final class DirectCall<Q, R> extends ServerCall<Q, R> implements CallReset, PartWriter.Source {
    private final ServerMethodDefinition<Q, R> method;
    private final Attributes attributes;
    private final DirectResponseWriter writer;
    private final int streamId;
    private final long deadlineNs;
    private @Nullable Listener<Q> listener;
    private @Nullable MessageLite response;
    private boolean isClosed;
    private boolean isCancelled;

    DirectCall(
            ServerMethodDefinition<Q, R> method,
            Attributes attributes,
            DirectResponseWriter writer,
            int streamId,
            long deadlineNs) {
        this.method = method;
        this.attributes = attributes;
        this.writer = writer;
        this.streamId = streamId;
        this.deadlineNs = deadlineNs;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    /** Also drops a response that has not left yet. The handler learns of the end when the stream closes. */
    void onDeadline() {
        if (isCancelled) {
            return;
        }
        isCancelled = true;
        if (isClosed) {
            writer.cancel(streamId);
        } else {
            writer.fail(streamId, Refusal.TIMEOUT.status(Status.Code.DEADLINE_EXCEEDED, "context deadline exceeded"));
        }
    }

    void start(Metadata headers, byte[] request) {
        Listener<Q> started = method.getServerCallHandler().startCall(this, headers);
        listener = started;
        started.onMessage(getMethodDescriptor().parseRequest(new RequestBytes(request)));
        started.onHalfClose();
    }

    /** The response is written, or the client has reset the stream or disconnected. */
    void onStreamClosed() {
        isCancelled |= !isClosed;
        if (listener != null && isCancelled) {
            listener.onCancel();
        } else if (listener != null) {
            listener.onComplete();
        }
    }

    @Override
    public Runnable ofStartingCall(Http2Error error) {
        return () -> writer.reset(streamId, error);
    }

    @Override
    public PartWriter newPartWriter() {
        isClosed = true;
        return writer.newPartWriter(streamId);
    }

    @Override
    public void request(int count) {
        // The only request is delivered at the start.
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // They are written with the response.
    }

    @Override
    public void sendMessage(R message) {
        response = (MessageLite) message;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        isClosed = true;
        if (!isCancelled && response != null && status.isOk()) {
            writer.succeed(streamId, response);
        } else if (!isCancelled) {
            writer.fail(streamId, status);
        }
        response = null;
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
    public MethodDescriptor<Q, R> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }
}
