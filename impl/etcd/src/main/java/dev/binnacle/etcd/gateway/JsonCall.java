package dev.binnacle.etcd.gateway;

import com.google.protobuf.Message;
import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.ReceivedMessage;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.store.StoreError;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gRPC call whose client uses HTTP and JSON. The handler of the method sees no difference to a call over gRPC's
 * transport, so all its checks and limits apply. Owned by the event loop of the connection.
 */
final class JsonCall<Q, R> extends TransportCall<Q, R> implements HttpExchange.ExchangeListener {
    private static final Logger LOG = LoggerFactory.getLogger(JsonCall.class);

    private final ServerMethodDefinition<ReceivedMessage<Q>, R> method;
    private final HttpExchange exchange;
    private final JsonRequestReader<?> requestReader;
    private final JsonResponseWriter responseWriter;
    private final CallOrigin origin;
    private Listener<ReceivedMessage<Q>> handler = new Listener<>() {};
    private int requestedCount;
    private boolean isDelivering = true; // until the handler is set
    private boolean hasEnded;
    private boolean isCancelled;
    private boolean isClosed;

    JsonCall(
            ServerMethodDefinition<ReceivedMessage<Q>, R> method,
            JsonRequestReader<?> requestReader,
            HttpExchange exchange,
            JsonResponseWriter responseWriter,
            @Nullable SocketAddress remote) {
        this.origin = exchange.originOfCall(remote);
        this.method = method;
        this.requestReader = requestReader;
        this.exchange = exchange;
        this.responseWriter = responseWriter;
    }

    void start(Metadata headers) {
        exchange.setListener(this);
        handler = method.getServerCallHandler().startCall(this, headers);
        isDelivering = false;
        handler.onReady();
        deliver();
    }

    @Override
    public void request(int count) {
        requestedCount += count;
        deliver();
    }

    /**
     * Delivers as many messages as were requested. If the handler requests more during a delivery, the running loop
     * delivers them.
     */
    private void deliver() {
        if (isDelivering) {
            return;
        }
        isDelivering = true;
        try {
            while (requestedCount > 0 && !hasEnded && !isClosed && !isCancelled && deliverNext()) {
                requestedCount--;
            }
        } catch (IOException e) {
            fail(Refusal.INVALID_REQUEST.status(Status.Code.INVALID_ARGUMENT, e.getMessage()));
        } finally {
            isDelivering = false;
        }
    }

    /** Delivers the next message or the half-close. Returns whether there was a message. */
    private boolean deliverNext() throws IOException {
        InputStream request = requestReader.next();
        if (request != null) {
            handler.onMessage(getMethodDescriptor().parseRequest(request));
        } else if (requestReader.isOver()) {
            hasEnded = true;
            handler.onHalfClose();
        }
        return request != null;
    }

    @Override
    public void onWebSocketText(byte[] text) {
        if (requestReader.add(text)) {
            deliver();
        } else {
            fail(Refusal.TOO_MANY_REQUESTS.status(
                    Status.Code.RESOURCE_EXHAUSTED, "too many pending requests; read the responses first"));
        }
    }

    private void fail(Status status) {
        close(status, new Metadata());
        handler.onCancel();
    }

    @Override
    public void sendHeaders(Metadata headers) {
        // The JSON gateway forwards no headers.
    }

    @Override
    public void sendMessage(R message) {
        if (JsonResponseWriter.isTooLarge((Message) message)) {
            LOG.warn(
                    "refused a response of /{} in JSON: it takes more than a twentieth of the heap (use gRPC, or raise -Xmx in BINNACLE_JAVA_OPTS)",
                    getMethodDescriptor().getFullMethodName());
            fail(EtcdErrors.of(StoreError.RESPONSE_TOO_LARGE));
        } else {
            responseWriter.send((Message) message);
        }
    }

    @Override
    public PartWriter newPartWriter() {
        return responseWriter.newPartWriter();
    }

    @Override
    public boolean isReady() {
        return exchange.isReady();
    }

    @Override
    public void onReady() {
        handler.onReady();
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!isClosed) {
            isClosed = true;
            responseWriter.close(status);
        }
    }

    @Override
    public void onResponseWritten() {
        handler.onComplete();
    }

    @Override
    public void onDisconnect() {
        isCancelled = true;
        handler.onCancel();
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
    public void reset(Http2Error error) {
        exchange.reset();
    }

    @Override
    public MethodDescriptor<ReceivedMessage<Q>, R> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }
}
