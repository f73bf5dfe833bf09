package dev.binnacle.etcd.gateway;

import com.google.protobuf.Message;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.grpc.CallMetadata;
import dev.binnacle.etcd.grpc.OpenCalls;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.grpc.SharedEvent;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.http.HttpRequest;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.store.StoreError;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gRPC call whose client uses HTTP and JSON. The handler of the method sees no difference to a call over gRPC's
 * transport, so all its checks and limits apply. Owned by the event loop of the connection.
 */
final class JsonCall<Q, R> extends TransportCall<Q, R> implements HttpExchange.ExchangeListener {
    private static final Logger LOG = LoggerFactory.getLogger(JsonCall.class);

    private final ServedMethod<Q, R> served;
    private final long responseBytesMax;
    private final HttpExchange exchange;
    private final JsonRequestReader requestReader;
    private final JsonResponseWriter responseWriter;

    private Listener<Q> handler = new Listener<>() {};
    private int requestedCount;
    private boolean isDelivering = true; // until the handler is set
    private boolean hasEnded;
    private boolean isClosed;

    JsonCall(
            ServedMethod<Q, R> method,
            HttpRequest request,
            CallMetadata metadata,
            HttpExchange exchange,
            JsonResponseWriter responseWriter,
            long responseBytesMax) {
        super(method.descriptor(), exchange.originOfCall(request.client().address()), metadata);
        this.served = method;
        this.responseBytesMax = responseBytesMax;
        this.requestReader = new JsonRequestReader(
                method.descriptor().getType().clientSendsOneMessage(), request.body(), exchange.isWebSocket());
        this.exchange = exchange;
        this.responseWriter = responseWriter;
    }

    void start() {
        exchange.setListener(this);
        handler = served.handler().start(this);
        isDelivering = false;
        handler.onReady();
        deliver();
        if (OpenCalls.isLasting(method())) {
            exchange.releaseRequest();
        }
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
            while (requestedCount > 0 && !hasEnded && !isClosed && deliverNext()) {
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
        Message request = requestReader.next(served.parser().newMessage());
        if (request != null) {
            handler.onMessage(served.parser().check(request));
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
        close(status);
        handler.onEnd(true);
    }

    @Override
    public void sendMessage(R message) {
        if (fitsHeap(((Message) message).getSerializedSize())) {
            responseWriter.send((Message) message);
        }
    }

    @Override
    public void sendEvents(WatchResponse head, List<SharedEvent> events) {
        if (fitsHeap(events.stream().mapToLong(SharedEvent::sizeBytes).sum())) {
            responseWriter.sendEvents(head, events);
        }
    }

    /** Otherwise ends the call. */
    private boolean fitsHeap(long sizeBytes) {
        if (sizeBytes > responseBytesMax) {
            LOG.warn(
                    "refused a response of /{} in JSON: it takes more than a twentieth of the heap (use gRPC, or raise -Xmx in BINNACLE_JAVA_OPTS)",
                    method().getFullMethodName());
            fail(EtcdErrors.of(StoreError.RESPONSE_TOO_LARGE));
        }
        return sizeBytes <= responseBytesMax;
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
    public boolean isClientReading() {
        return exchange.isClientReading();
    }

    @Override
    public void onReady() {
        handler.onReady();
    }

    @Override
    public void close(Status status) {
        if (!isClosed) {
            isClosed = true;
            responseWriter.close(status);
        }
    }

    @Override
    public void onResponseWritten() {
        handler.onEnd(false);
    }

    @Override
    public void onDisconnect() {
        isClosed = true;
        handler.onEnd(true);
    }

    @Override
    public void reset(Http2Error error) {
        exchange.reset();
    }
}
