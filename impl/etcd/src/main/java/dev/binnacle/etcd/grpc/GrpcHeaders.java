package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.http2.RequestHeadersDecoder;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The headers and trailers of gRPC's protocol. Errors have the codes and texts of etcd's gRPC library. */
public final class GrpcHeaders {
    static final long NO_TIMEOUT = Long.MAX_VALUE;

    private static final long MALFORMED = -1;
    private static final int TIMEOUT_DIGITS_MAX = 8;

    /** With each byte escaped, the trailers still fit into one frame. */
    private static final int MESSAGE_BYTES_MAX = 4 << 10;

    private static final AsciiString TYPE = AsciiString.of("application/grpc");
    private static final AsciiString TIMEOUT = AsciiString.of("grpc-timeout");
    private static final AsciiString ENCODING = AsciiString.of("grpc-encoding");
    private static final AsciiString ACCEPTED = AsciiString.of("grpc-accept-encoding");
    private static final AsciiString STATUS = AsciiString.of("grpc-status");
    private static final AsciiString MESSAGE = AsciiString.of("grpc-message");

    static final Http2Headers PLAIN_RESPONSE = response(HttpResponseStatus.OK);
    static final Http2Headers GZIP_RESPONSE = response(HttpResponseStatus.OK).set(ENCODING, Gzip.NAME);
    private static final Http2Headers SUCCESS = addStatus(new DefaultHttp2Headers(), Refusal.SUCCESS);

    private GrpcHeaders() {}

    /** Returns the whole response to a request that breaks the protocol, or null. */
    static @Nullable Http2Headers refusalOf(Http2Headers request) {
        CharSequence type = request.get(HttpHeaderNames.CONTENT_TYPE, "");
        if (!RequestHeadersDecoder.isGrpc(request)
                || (type.length() > TYPE.length() && "+;".indexOf(type.charAt(TYPE.length())) < 0)) {
            String text = "invalid gRPC request content-type \"" + type + "\"";
            return refusal(HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, Status.Code.INVALID_ARGUMENT, text);
        }
        if (request.contains(HttpHeaderNames.HOST)
                && request.getAll(HttpHeaderNames.HOST).size() > 1) {
            return refusal(HttpResponseStatus.BAD_REQUEST, Status.Code.INTERNAL, "a request may name only one host");
        }
        if (timeoutNs(request) == MALFORMED) {
            String text = "malformed grpc-timeout: " + lastOf(request, TIMEOUT);
            return refusal(HttpResponseStatus.BAD_REQUEST, Status.Code.INTERNAL, text);
        }
        if (!HttpMethod.POST.asciiName().contentEquals(request.method())) {
            String text = "Received a HEADERS frame with :method \"" + request.method() + "\" which should be POST";
            return refusal(HttpResponseStatus.METHOD_NOT_ALLOWED, Status.Code.INTERNAL, text);
        }
        CharSequence encoding = Objects.requireNonNullElse(lastOf(request, ENCODING), "");
        if (!encoding.isEmpty() && !isGzipped(request) && !HttpHeaderValues.IDENTITY.contentEquals(encoding)) {
            String text = "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\"";
            return refusal(HttpResponseStatus.OK, Status.Code.UNIMPLEMENTED, text)
                    .set(ACCEPTED, Gzip.NAME);
        }
        return null;
    }

    private static Http2Headers refusal(HttpResponseStatus ofHttp, Status.Code code, String text) {
        return addStatus(response(ofHttp), Refusal.INVALID_REQUEST.status(code, text));
    }

    /** Of a header of the protocol itself, etcd's gRPC library takes the last value. */
    private static @Nullable CharSequence lastOf(Http2Headers request, AsciiString name) {
        return request.contains(name) ? request.getAll(name).getLast() : null;
    }

    static long timeoutNs(Http2Headers request) {
        CharSequence header = lastOf(request, TIMEOUT);
        if (header == null) {
            return NO_TIMEOUT;
        }
        int digits = header.length() - 1;
        if (digits < 1 || digits > TIMEOUT_DIGITS_MAX) {
            return MALFORMED;
        }
        long count = 0;
        for (int i = 0; i < digits; i++) {
            if (header.charAt(i) < '0' || header.charAt(i) > '9') {
                return MALFORMED;
            }
            count = 10 * count + header.charAt(i) - '0';
        }
        return switch (header.charAt(digits)) {
            case 'n' -> count;
            case 'u' -> TimeUnit.MICROSECONDS.toNanos(count);
            case 'm' -> TimeUnit.MILLISECONDS.toNanos(count);
            case 'S' -> TimeUnit.SECONDS.toNanos(count);
            case 'M' -> TimeUnit.MINUTES.toNanos(count);
            case 'H' -> TimeUnit.HOURS.toNanos(count);
            default -> MALFORMED;
        };
    }

    static boolean isGzipped(Http2Headers request) {
        return Gzip.NAME.contentEquals(lastOf(request, ENCODING));
    }

    /** As in etcd, a call whose requests use gzip is answered with gzip. The client must say that it can read it. */
    static boolean wantsGzip(Http2Headers request) {
        return isGzipped(request)
                && request.getAll(ACCEPTED).stream()
                        .flatMap(names -> Stream.of(names.toString().split(",", -1)))
                        .anyMatch(name -> Gzip.NAME.contentEquals(name.trim()));
    }

    private static Http2Headers response(HttpResponseStatus status) {
        return new DefaultHttp2Headers(false).status(status.codeAsText()).set(HttpHeaderNames.CONTENT_TYPE, TYPE);
    }

    /** A call without a response has only these headers. */
    static Http2Headers trailers(Status status, boolean followsHeaders) {
        if (!followsHeaders) {
            return addStatus(response(HttpResponseStatus.OK), status);
        }
        return status.isOk() ? SUCCESS : addStatus(new DefaultHttp2Headers(false), status);
    }

    private static Http2Headers addStatus(Http2Headers headers, Status status) {
        return headers.set(
                        STATUS, AsciiString.of(Integer.toString(status.getCode().value())))
                .set(MESSAGE, percentEncoded(Objects.requireNonNullElse(status.getDescription(), "")));
    }

    private static AsciiString percentEncoded(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int count = Math.min(bytes.length, MESSAGE_BYTES_MAX);
        StringBuilder encoded = new StringBuilder(count);
        for (int i = 0; i < count; i++) {
            boolean isAtEdge = i == 0 || i == count - 1; // where HTTP/2 allows no space
            if (bytes[i] < ' ' || bytes[i] > '~' || bytes[i] == '%' || (bytes[i] == ' ' && isAtEdge)) {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(bytes[i]));
            } else {
                encoded.append((char) bytes[i]);
            }
        }
        return new AsciiString(encoded);
    }
}
