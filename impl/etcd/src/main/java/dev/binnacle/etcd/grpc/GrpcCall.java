package dev.binnacle.etcd.grpc;

import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.http2.StreamOutput;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of any kind on its HTTP/2 stream. Owned by the event loop. */
final class GrpcCall<Q, R> extends TransportCall<Q, R> {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcCall.class);

    private static final Status TOO_LATE =
            Refusal.TIMEOUT.status(Status.Code.DEADLINE_EXCEEDED, "context deadline exceeded");

    private final GrpcConnection connection;
    private final ServedMethod.Handler<Q, R> starter;
    private final StreamOutput output;
    private final RequestReader<Q> requests;
    private final ResponseSender responses;
    private final Runnable releaseCall;
    private @Nullable Listener<Q> handler; // null before the start and after the end
    private CallDeadlines.@Nullable Deadline deadline;
    private @Nullable Reservation requestMemory;
    private int requestedCount;
    private boolean isDelivering;
    private boolean awaitsTurn;
    private boolean isHalfClosed;
    private boolean isClosed;
    private boolean isCancelled;
    private boolean hasEnded;

    /** @param releaseCall frees the memory of the call itself */
    GrpcCall(
            GrpcConnection connection,
            ServedMethod<Q, R> method,
            StreamOutput output,
            Http2Headers headers,
            Runnable releaseCall) {
        super(method.descriptor(), connection.origin, CallMetadata.of(headers));
        this.connection = connection;
        this.starter = method.handler();
        this.output = output;
        this.releaseCall = releaseCall;
        this.requests = new RequestReader<>(
                method.parser(), GrpcHeaders.isGzipped(headers), connection.byteCounters.received());
        boolean isUnary = method.descriptor().getType().serverSendsOneMessage();
        this.responses = new ResponseSender(connection, output, isUnary, GrpcHeaders.wantsGzip(headers), this::onReady);
    }

    void start(Http2Headers headers) {
        long timeoutNs = GrpcHeaders.timeoutNs(headers);
        if (timeoutNs != GrpcHeaders.NO_TIMEOUT) {
            deadline = connection.deadlines.add(output.stream().id(), timeoutNs, this::onDeadline);
        }
        try {
            handler = starter.start(this);
            if (hasEnded) {
                tellEnd();
            }
        } catch (RuntimeException | Error e) {
            onFailure(e);
        }
    }

    // ---- requests

    void onFrame(ByteBuf data, boolean isLast) {
        if (!isClosed) {
            requests.add(data, isLast);
            deliver(false);
        }
    }

    @Override
    public void request(int count) {
        requestedCount += count;
        deliver(false);
    }

    /** If the handler asks for more during a delivery, the running loop delivers it. */
    private void deliver(boolean hasTurn) {
        Listener<Q> receiver = handler;
        if (receiver == null || isDelivering || awaitsTurn) {
            return;
        }
        if (deadline != null && !isClosed && connection.deadlines.hasPassed(deadline)) {
            onDeadline();
        }
        isDelivering = true;
        try {
            deliverRequests(receiver, hasTurn);
            if (!isClosed && !isHalfClosed && requests.isAtEnd()) {
                isHalfClosed = true;
                receiver.onHalfClose();
            }
            holdUnread();
        } catch (RuntimeException | Error e) {
            onFailure(e);
        } finally {
            isDelivering = false;
        }
    }

    /** A few bytes of gzip can be megabytes of work, so each such request is a step of its own. */
    private void deliverRequests(Listener<Q> receiver, boolean hasTurn) {
        for (boolean mayDecompress = hasTurn; !isClosed && requestedCount > 0 && requests.hasNext(); ) {
            if (requests.isNextCompressed() && !mayDecompress) {
                awaitsTurn = true;
                connection.inputTurn.execute(() -> {
                    awaitsTurn = false;
                    deliver(true);
                });
                return;
            }
            mayDecompress = false;
            requestedCount--;
            ReceivedMessage<Q> request = requests.next();
            if (requests.heldBytes() == 0) {
                releaseRequests(); // the handler counts what it keeps
            }
            receiver.onMessage(request);
        }
    }

    /** Counts what the handler has not got yet, and lets the client send more if the handler waits for that. */
    private void holdUnread() {
        if (isClosed) {
            return;
        }
        boolean awaitsFrames = requestedCount > 0 && !requests.hasNext();
        boolean takesOne = method().getType().clientSendsOneMessage();
        // The uploads of other calls must not end a stream, so it can also use the share in which it is counted itself.
        if (!tryHoldIn(connection.requestMemory) && (takesOne || !tryHoldIn(connection.streamMemory))) {
            refuse();
            return;
        }
        if (requestMemory != null) {
            requestMemory.setWaitingForClient(awaitsFrames || takesOne || !responses.isReady());
        }
        if (awaitsFrames && !isHalfClosed) {
            connection.http2.openWindow(output.stream());
        }
    }

    /** @param share counts the unread bytes, unless an earlier one still does; if that fails, none does */
    private boolean tryHoldIn(ClientMemory share) {
        if (requestMemory == null) {
            if (requests.heldBytes() == 0) {
                return true;
            }
            requestMemory = share.newReservation(origin().connection(), origin().eventLoop(), this::refuse);
        }
        long addedBytes = requests.heldBytes() - requestMemory.sizeBytes();
        requestMemory.release(Math.max(0, -addedBytes));
        if (!requestMemory.tryAdd(Math.max(0, addedBytes))) {
            releaseRequests();
        }
        return requestMemory != null;
    }

    private void releaseRequests() {
        if (requestMemory != null) {
            requestMemory.close();
            requestMemory = null;
        }
    }

    private void dropRequests() {
        isClosed = true;
        requests.clear();
        releaseRequests();
    }

    // ---- responses

    @Override
    public void sendHeaders() {
        responses.sendHeaders();
    }

    @Override
    public void sendMessage(R message) {
        responses.send((MessageLite) message);
    }

    @Override
    public void sendEvents(WatchResponse head, List<SharedEvent> events) {
        responses.send(head, events);
    }

    @Override
    public PartWriter newPartWriter() {
        return responses.newPartWriter(this);
    }

    @Override
    public boolean isReady() {
        return !isClosed && responses.isReady();
    }

    private void onReady() {
        if (handler != null && !isClosed) {
            handler.onReady();
        }
    }

    // ---- the end

    @Override
    public void close(Status status) {
        if (!isClosed) {
            dropRequests();
            responses.sendStatus(status, (_, isSent) -> end(!isSent));
        }
    }

    /** The connection stays, however slow it is. */
    private void onDeadline() {
        cancel(TOO_LATE, Http2Error.CANCEL);
    }

    /** There is no memory for the requests, or their client has stalled while others need it. */
    private void refuse() {
        Status status = Refusal.forMethod(method().getFullMethodName(), Refusal.OVERLOAD);
        cancel(status, (status.equals(Refusal.OVERLOAD) ? Refusal.TOO_MANY_REQUESTS : Refusal.TRY_AGAIN).reset());
    }

    /** Netty would close the connection with all its calls. */
    private void onFailure(Throwable failure) {
        LOG.error("{} failed", method().getFullMethodName(), failure);
        output.reset(Refusal.INTERNAL_ERROR.reset());
        end(true);
    }

    /** Ends the call at once. A status could wait behind the responses, so a call that has begun them is reset. */
    private void cancel(Status status, Http2Error error) {
        if (output.stream().isHeadersSent()) {
            output.reset(error);
        } else {
            close(status);
        }
        end(true);
    }

    @Override
    public void reset(Http2Error error) {

        output.reset(error);
        connection.http2.closeIfStuck();
    }

    /** After {@link #close}, the call ends when its status has left or is discarded. */
    void onStreamClosed() {
        if (!isClosed) {
            end(true);
        }
    }

    private void end(boolean cancels) {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        isCancelled = cancels;
        dropRequests();
        if (deadline != null) {
            connection.deadlines.remove(deadline);
        }
        releaseCall.run();
        tellEnd();
    }

    private void tellEnd() {
        Listener<Q> ended = handler;
        handler = null;
        if (ended != null) {
            ended.onEnd(isCancelled);
        }
    }
}
