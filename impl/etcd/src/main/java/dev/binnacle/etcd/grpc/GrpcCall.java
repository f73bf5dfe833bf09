package dev.binnacle.etcd.grpc;

import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.http2.StreamOutput;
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
final class GrpcCall<Q, R> extends TransportCall<Q, R> implements Admission.Caller {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcCall.class);

    private static final Status TOO_LATE =
            Refusal.TIMEOUT.status(Status.Code.DEADLINE_EXCEEDED, "context deadline exceeded");

    private final GrpcConnection connection;

    private final StreamOutput output;
    private final RequestReader<Q> requests;
    private final ResponseSender responses;
    private final Admission admission;
    private ServedMethod.@Nullable Handler<Q, R> starter; // null after the start
    private @Nullable Listener<Q> handler; // null before the start and after the end
    private CallDeadlines.@Nullable Deadline deadline;

    private int requestedCount;
    private boolean isDelivering;
    private boolean awaitsTurn;
    private Phase phase = Phase.WAITING;

    /** A call passes these in their order, and may skip any but the last. */
    private enum Phase {
        /** For its request, or for its admission. It has no handler yet. */
        WAITING,
        OPEN,
        /** The handler has heard that the client sends no more. */
        HALF_CLOSED,
        /** The status is on its way. */
        CLOSING,
        ENDED,
        /** In place of {@link #ENDED}, if the status has not left. */
        CANCELLED
    }

    GrpcCall(
            GrpcConnection connection,
            ServedMethod<Q, R> method,
            StreamOutput output,
            Http2Headers headers,
            CallMetadata metadata,
            Admission admission) {
        super(method.descriptor(), connection.origin, metadata);
        this.connection = connection;
        this.starter = method.handler();
        this.output = output;
        this.admission = admission;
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
        admission.setCaller(this);
        deliver(false);
    }

    private boolean isClosed() {
        return phase.compareTo(Phase.CLOSING) >= 0;
    }

    private boolean hasEnded() {
        return phase.compareTo(Phase.ENDED) >= 0;
    }

    // ---- requests

    void onFrame(ByteBuf data, boolean isLast) {
        if (!isClosed()) {
            requests.add(data, isLast, admission.hasRoom() && (phase == Phase.WAITING || !keepsRequest()));
            deliver(false);
        }
    }

    @Override
    public void request(int count) {
        requestedCount += count;
        deliver(false);
    }

    @Override
    public void proceed() {
        deliver(false);
    }

    /** If the handler asks for more during a delivery, the running loop delivers it. */
    private void deliver(boolean hasTurn) {
        if (isClosed() || isDelivering || awaitsTurn) {
            return;
        }
        if (deadline != null && connection.deadlines.hasPassed(deadline)) {
            onDeadline();
            return;
        }
        isDelivering = true;
        try {
            if (phase == Phase.WAITING && isReadyToRun() && admission.mayRun()) {
                phase = Phase.OPEN;
                startHandler();
            }
            Listener<Q> receiver = handler;
            if (receiver != null) {
                deliverRequests(receiver, hasTurn);
            }
            if (receiver != null && phase == Phase.OPEN && requests.isAtEnd()) {
                phase = Phase.HALF_CLOSED;
                receiver.onHalfClose();
            }
            holdUnread();
        } catch (RuntimeException | Error e) {
            onFailure(e);
        } finally {
            isDelivering = false;
        }
    }

    /** The handler of such a call keeps its request until it answers, and has nothing to do before it has that. */
    private boolean keepsRequest() {
        return !admission.isLasting() && method().getType().clientSendsOneMessage();
    }

    private boolean isReadyToRun() {
        return !keepsRequest()
                || (admission.hasRoomFor(requests.nextRoomBytes())
                        && (requests.isFinal() || (requests.hasNext() && admission.arePlacesAmple())));
    }

    private void startHandler() {
        ServedMethod.Handler<Q, R> first = starter;
        starter = null;
        if (first != null) {
            handler = first.start(this);
        }
        if (hasEnded()) {
            tellEnd();
        }
    }

    /** A few bytes of gzip can be megabytes of work, so each such request is a step of its own. */
    private void deliverRequests(Listener<Q> receiver, boolean hasTurn) {
        for (boolean mayDecompress = hasTurn; !isClosed() && requestedCount > 0 && requests.hasNext(); ) {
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
            if (!keepsRequest()) {
                admission.releaseRoom(); // the handler counts what it keeps
            } else if (!admission.tryResizeRoom(requests.lastBytes())) { // gzip has named a wrong size
                refuse();
                return;
            }
            receiver.onMessage(request);
        }
    }

    /** Counts what the handler has not got yet, and lets the client send more if that is wanted and has room. */
    private void holdUnread() {
        if (isClosed()) {
            return;
        }
        boolean wantsFrames =
                !requests.isFinal() && (phase == Phase.WAITING || (requestedCount > 0 && !requests.hasNext()));
        boolean awaitsFrames = wantsFrames && admission.hasRoomFor(requests.nextRoomBytes());
        boolean hasSurplus = phase != Phase.WAITING
                && requestedCount == 0
                && !requests.isAtEnd()
                && (method().getType().clientSendsOneMessage() || !responses.isReady());
        if (!admission.tryHold(requests.heldBytes(), awaitsFrames || hasSurplus)) {
            refuse();
        } else if (awaitsFrames && requests.missingBytes() >= 0) {
            connection.http2.windows().expect(output.stream(), requests.missingBytes());
        }
    }

    private void dropRequests() {
        requests.clear();
        admission.releaseRequests();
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
        return !isClosed() && responses.isReady();
    }

    @Override
    public boolean isClientReading() {
        return output.isClientReading();
    }

    private void onReady() {
        if (handler != null && !isClosed()) {
            handler.onReady();
        }
    }

    // ---- the end

    @Override
    public void close(Status status) {
        if (!isClosed()) {
            phase = Phase.CLOSING;
            dropRequests();
            responses.sendStatus(status, (_, isSent) -> end(!isSent));
        }
    }

    /** The connection stays, however slow it is. */
    private void onDeadline() {
        cancel(TOO_LATE, Http2Error.CANCEL);
    }

    /** Also if there is no memory for what the client has sent. */
    @Override
    public void refuse() {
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
        if (!isClosed()) {
            end(true);
        }
    }

    private void end(boolean cancels) {
        if (hasEnded()) {
            return;
        }
        phase = cancels || starter != null ? Phase.CANCELLED : Phase.ENDED;
        dropRequests();
        if (deadline != null) {
            connection.deadlines.remove(deadline);
        }
        admission.close();
        startHandler(); // it counts a call that has only waited, and hears of the end
    }

    private void tellEnd() {
        Listener<Q> ended = handler;
        handler = null;
        if (ended != null) {
            ended.onEnd(phase == Phase.CANCELLED);
        }
    }
}
