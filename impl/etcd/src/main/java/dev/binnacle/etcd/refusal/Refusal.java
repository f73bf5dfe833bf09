package dev.binnacle.etcd.refusal;

import static io.grpc.Status.Code.CANCELLED;
import static io.grpc.Status.Code.DATA_LOSS;
import static io.grpc.Status.Code.DEADLINE_EXCEEDED;
import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static io.grpc.Status.Code.INTERNAL;
import static io.grpc.Status.Code.INVALID_ARGUMENT;
import static io.grpc.Status.Code.NOT_FOUND;
import static io.grpc.Status.Code.OK;
import static io.grpc.Status.Code.OUT_OF_RANGE;
import static io.grpc.Status.Code.RESOURCE_EXHAUSTED;
import static io.grpc.Status.Code.UNAUTHENTICATED;
import static io.grpc.Status.Code.UNAVAILABLE;
import static io.grpc.Status.Code.UNIMPLEMENTED;
import static io.grpc.Status.Code.UNKNOWN;

import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Every way in which a member refuses, ends or cancels a call, a stream or a watch. No other class creates a status.
 * Each entry has a row in {@code docs/clients/refusals.md}, and a case with real clients.
 *
 * <p>Three habits of clients decide the form of a new entry:
 *
 * <ul>
 *   <li>They resume a watch only after UNAVAILABLE or INTERNAL.
 *   <li>Go's client logs in for each new stream, and gives its watches up if that fails with any of etcd's own texts.
 *   <li>They understand the cancellation of a single watch only at its creation, or with a compact revision.
 * </ul>
 */
@SuppressWarnings("ImmutableEnumChecker") // a status and a list of List.of are immutable
public enum Refusal {
    /** The request is wrong, or does not fit the state of the store. */
    INVALID_REQUEST(INVALID_ARGUMENT, FAILED_PRECONDITION, NOT_FOUND, OUT_OF_RANGE, UNIMPLEMENTED, UNKNOWN, INTERNAL),
    REQUEST_TOO_LARGE(INVALID_ARGUMENT, RESOURCE_EXHAUSTED),
    LOGIN_REQUIRED(UNAUTHENTICATED, INVALID_ARGUMENT),
    PERMISSION_DENIED(Status.Code.PERMISSION_DENIED, "etcdserver: permission denied"),
    NO_SPACE(RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
    CORRUPT(DATA_LOSS, "etcdserver: corrupt cluster"),
    LEARNER(FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"),
    NO_LEADER(UNAVAILABLE, "etcdserver: no leader"),
    /** The cluster has not answered in time, or the client has stopped waiting. */
    TIMEOUT(UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED),
    STOPPED(UNAVAILABLE, "etcdserver: server stopped"),
    DISK_HANGS(UNAVAILABLE, "etcdserver: the disk of this member does not respond"),
    /** etcd sends UNKNOWN, because it does not map this error to its intended code. */
    TOO_MANY_REQUESTS(UNKNOWN, RESOURCE_EXHAUSTED),
    /** See {@link #forMethod}. */
    TRY_AGAIN(UNAVAILABLE),
    RESPONSE_NOT_READ(
            RESOURCE_EXHAUSTED,
            "etcdserver: the request was executed, but the member has no memory for its response"
                    + " until clients have read earlier ones"),
    RESPONSE_TOO_LARGE(RESOURCE_EXHAUSTED),
    INTERNAL_ERROR(INTERNAL, UNKNOWN),
    /** A response that is both created and canceled, with a reason. The stream stays open. */
    WATCH_REFUSED,
    /** A response that is canceled, with a compact revision. The stream stays open. */
    WATCH_COMPACTED,
    TOO_MANY_WATCHES(
            RESOURCE_EXHAUSTED, "etcdserver: too many watches; cancel unused ones, or give the member a larger heap"),
    WATCH_NOT_READ(
            UNAVAILABLE,
            "etcdserver: the client does not read its watch responses, and others need the memory; watch again from"
                    + " the next revision"),
    /** jetcd logs in again if the text contains that of {@link #PERMISSION_DENIED}. */
    RIGHTS_CHANGED(
            UNAVAILABLE, "etcdserver: permission denied since users or roles have changed; log in and watch again"),
    /** One of many streams that have no watch, and whose clients can send no further request. */
    WATCH_STREAM_UNUSED(OK),
    CONNECTION_CLOSED;

    /** The usual status of {@link #TOO_MANY_REQUESTS}. */
    public static final Status OVERLOAD = TOO_MANY_REQUESTS.status(UNKNOWN, "etcdserver: too many requests");

    /** As in etcd, the trailers of every call have a message. Some clients match their whole list. */
    public static final Status SUCCESS = Status.OK.withDescription("");

    /** For a call whose client has left. Only the metrics and the logs show it. */
    public static final Status ABANDONED = TIMEOUT.status(CANCELLED, "context canceled");

    /** For a call before the member accepts any. */
    public static final Status NOT_JOINED = TRY_AGAIN.status(UNAVAILABLE, "this member has not joined its cluster yet");

    private final List<Status.Code> codes;
    private final @Nullable Status status;

    Refusal(Status.Code code, String text) {
        this.codes = List.of(code);
        this.status = code.toStatus().withDescription(text);
    }

    Refusal(Status.Code... codes) {
        this.codes = List.of(codes);
        this.status = codes.length == 1 ? codes[0].toStatus() : null;
    }

    /** In the manual. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Empty if the client gets no status. */
    public List<Status.Code> codes() {
        return codes;
    }

    /** Only for an entry with one code. */
    public Status status() {
        return Objects.requireNonNull(status, "this entry has no single status");
    }

    /** For an entry with several texts. The code must be one of {@link #codes}. */
    public Status status(Status.Code code, @Nullable String text) {
        if (!codes.contains(code)) {
            throw new IllegalArgumentException(label() + " has the codes " + codes + ", but not " + code);
        }
        return code.toStatus().withDescription(text);
    }

    /**
     * Ends a stream whose client would not receive a status. Clients report REFUSED_STREAM as UNAVAILABLE and repeat
     * the call, which must not happen to a write. They report ENHANCE_YOUR_CALM as RESOURCE_EXHAUSTED.
     */
    public Http2Error reset() {
        if (this == INTERNAL_ERROR) {
            return Http2Error.INTERNAL_ERROR;
        }
        return codes.contains(UNAVAILABLE) ? Http2Error.REFUSED_STREAM : Http2Error.ENHANCE_YOUR_CALM;
    }

    /** The {@link #INVALID_REQUEST} of a stream whose headers break the rules of HTTP/2. */
    public static Http2Exception malformedHeaders(int streamId) {
        return Http2Exception.streamError(streamId, Http2Error.PROTOCOL_ERROR, "the headers are malformed");
    }

    /** The same for a stream that has sent more than its window allows. */
    public static Http2Exception windowExceeded(int streamId) {
        return Http2Exception.streamError(streamId, Http2Error.FLOW_CONTROL_ERROR, "the window is exceeded");
    }

    /** Whether the same request may be served a little later. */
    public static boolean passesByItself(Status status) {
        return status.equals(OVERLOAD) || status.getCode() == UNAVAILABLE || status.getCode() == DEADLINE_EXCEEDED;
    }

    /**
     * The status that a call of this method gets. Watches and leases depend on their streams and on logins, so a cause
     * that passes by itself becomes {@link #TRY_AGAIN} there. A client that requires a leader hears of its lack.
     */
    public static Status forMethod(String fullMethodName, Status status) {
        if (status.isOk() || status.equals(NO_LEADER.status)) {
            return status.isOk() ? SUCCESS : status;
        }
        boolean passes = switch (fullMethodName) {
            case "etcdserverpb.Auth/Authenticate" -> status.equals(OVERLOAD) || status.getCode() == UNAVAILABLE;
            case "etcdserverpb.Watch/Watch" -> status.equals(OVERLOAD) || status.getCode() == DEADLINE_EXCEEDED;
            case "etcdserverpb.Lease/LeaseKeepAlive" -> status.equals(OVERLOAD);
            default -> false;
        };
        return passes ? TRY_AGAIN.status(UNAVAILABLE, status.getDescription() + "; try again") : status;
    }
}
