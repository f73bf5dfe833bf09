package dev.binnacle.etcd.http2;

import dev.binnacle.etcd.refusal.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Headers.PseudoHeaderName;
import io.netty.util.AsciiString;

/**
 * Decodes headers with etcd's checks in place of Netty's. Those would refuse an empty authority, and metadata of gRPC
 * whose name has a meaning in HTTP/1.1. Owned by the event loop.
 */
public final class RequestHeadersDecoder extends DefaultHttp2HeadersDecoder {
    private static final AsciiString GRPC_TYPE = AsciiString.of("application/grpc");

    RequestHeadersDecoder(int sizeBytesMax) {
        super(false, false, sizeBytesMax);
    }

    /** Whether a request is meant for gRPC, even if it breaks that protocol. */
    public static boolean isGrpc(Http2Headers request) {
        CharSequence type = request.get(HttpHeaderNames.CONTENT_TYPE);
        return type != null && AsciiString.of(type).startsWith(GRPC_TYPE);
    }

    @Override
    protected Http2Headers newHeaders() {
        return new CheckedHeaders(numberOfHeadersGuess());
    }

    @Override
    public Http2Headers decodeHeaders(int streamId, ByteBuf block) throws Http2Exception {
        CheckedHeaders headers = (CheckedHeaders) super.decodeHeaders(streamId, block);
        boolean isGrpc = isGrpc(headers);
        if (headers.hasBadPseudoHeader
                || (isGrpc ? headers.contains(HttpHeaderNames.CONNECTION) : headers.hasHopHeader)) {
            throw Refusal.malformedHeaders(streamId);
        }
        if (isGrpc) {
            headers.remove(HttpHeaderNames.CONTENT_LENGTH); // Netty would compare it with the frames
        }
        return headers;
    }

    /** Notes what RFC 9113 §8.2.2 and §8.3 forbid. An exception would leave the table of headers incomplete. */
    private static final class CheckedHeaders extends DefaultHttp2Headers {
        private boolean hasRegularHeader;
        boolean hasBadPseudoHeader;
        boolean hasHopHeader;

        CheckedHeaders(int countGuess) {
            super(false, countGuess);
        }

        @Override
        public Http2Headers add(CharSequence name, CharSequence value) {
            if (PseudoHeaderName.hasPseudoHeaderFormat(name)) {
                PseudoHeaderName known = PseudoHeaderName.getPseudoHeader(name);
                hasBadPseudoHeader |= hasRegularHeader || known == null || !known.isRequestOnly() || contains(name);
            } else {
                hasRegularHeader = true;
                hasHopHeader |= HttpHeaderValidationUtil.isConnectionHeader(name, true)
                        || HttpHeaderValidationUtil.isTeNotTrailers(name, value);
            }
            return super.add(name, value);
        }
    }
}
