package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.grpc.Admission;
import dev.binnacle.etcd.grpc.GrpcConnection;
import dev.binnacle.etcd.grpc.OpenCalls;
import dev.binnacle.etcd.http2.Http2Server;
import dev.binnacle.etcd.http2.RequestHeadersDecoder;
import dev.binnacle.etcd.http2.StreamOutput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Serves the streams of an HTTP/2 connection that are not gRPC calls as plain HTTP. */
final class Http2RequestHandler extends Http2FrameListenerDecorator {

    /** A body of unknown length reserves the largest size once it exceeds this. */
    private static final int SHORT_BODY_BYTES_MAX = 16 << 10;

    private final Http2Server connection;
    private final OpenCalls openCalls;
    private final Executor outputTurn;
    private final LimitedHttpService httpService;
    private final HttpClientIdentity client;
    private final boolean handlesAllStreams;
    private final IntObjectMap<HttpStream> streams = new IntObjectHashMap<>();

    Http2RequestHandler(
            Http2Server connection, GrpcConnection grpc, Port port, HttpClientIdentity client, Executor outputTurn) {
        super(grpc);
        this.openCalls = grpc.openCalls();
        this.connection = connection;
        this.httpService = port.http();
        this.outputTurn = outputTurn;
        this.client = client;
        this.handlesAllStreams = port.protocols() == Port.Protocols.HTTP;
        connection.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                HttpStream closed = streams.remove(stream.id());
                if (closed != null) {
                    closed.onClosed();
                }
            }
        });
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int streamId,
            Http2Headers headers,
            int streamDependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        if (!handleHeaders(streamId, headers, endOfStream)) {
            super.onHeadersRead(context, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
        }
    }

    private boolean handleHeaders(int streamId, Http2Headers headers, boolean endOfStream) {
        HttpStream known = streams.get(streamId);
        if (known != null) { // these are trailers
            known.onFrame(Unpooled.EMPTY_BUFFER, endOfStream);
            return true;
        }
        boolean endsCall = endOfStream && headers.method() == null;
        if (!handlesAllStreams && (RequestHeadersDecoder.isGrpc(headers) || endsCall)) {
            return false;
        }
        // A health check does not wait for the calls of the gateway.
        String kind = HttpMethod.POST.asciiName().contentEquals(headers.method()) ? "POST" : "GET";
        HttpStream stream = new HttpStream(
                connection.connection().stream(streamId),
                headers,
                openCalls.tryOpen(kind, GrpcConnection.sizeBytesOf(headers)));
        streams.put(streamId, stream);
        stream.start(endOfStream);
        return true;
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        HttpStream stream = streams.get(streamId);
        if (stream == null) {
            return super.onDataRead(context, streamId, data, padding, endOfStream);
        }
        stream.onFrame(data, endOfStream);
        return 0;
    }

    /** One request, from its headers until its stream is closed. */
    private final class HttpStream implements Admission.Caller {
        private final Http2Stream stream;
        private final Http2Headers headers;
        private final @Nullable Admission admission; // null if it has found no memory
        private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
        private boolean isComplete;
        private @Nullable HttpExchange exchange;

        HttpStream(Http2Stream stream, Http2Headers headers, @Nullable Admission admission) {
            this.stream = stream;
            this.headers = headers;
            this.admission = admission;
        }

        void start(boolean isLast) {
            if (admission == null) {
                refuse();
            } else {
                admission.setCaller(this);
                onFrame(Unpooled.EMPTY_BUFFER, isLast);
            }
        }

        void onFrame(ByteBuf data, boolean isLast) {
            if (exchange != null) {
                return;
            }
            if (Math.max(declaredBytes(), (long) body.size() + data.readableBytes()) > httpService.bodyBytesMax()) {
                open(false).respond(LimitedHttpService.BODY_TOO_LARGE);
                return;
            }
            body.writeBytes(ByteBufUtil.getBytes(data));
            isComplete = isLast;
            proceed();
        }

        private long declaredBytes() {
            return headers.getLong(HttpHeaderNames.CONTENT_LENGTH, -1);
        }

        /** The size of the body, or the most that it can be, or 0 while it may still be short. */
        private long expectedBytes() {
            if (isComplete || declaredBytes() >= 0) {
                return Math.max(body.size(), declaredBytes());
            }
            return body.size() > SHORT_BODY_BYTES_MAX ? httpService.bodyBytesMax() : 0;
        }

        @Override
        public void proceed() {
            if (admission == null || exchange != null) {
                return;
            }
            boolean hasRoom = admission.hasRoomFor(expectedBytes());
            if (!admission.tryHold(body.size(), hasRoom && !isComplete)) {
                refuse();
            } else if (hasRoom && !isComplete) {
                connection.windows().expect(stream, Math.max(SHORT_BODY_BYTES_MAX, expectedBytes()) - body.size());
            } else if (hasRoom && admission.mayRun()) {
                admission.tryResizeRoom(body.size()); // it only shrinks
                serve();
            }
        }

        @Override
        public void refuse() {
            if (exchange == null) {
                open(false).respond(LimitedHttpService.NO_MEMORY);
            }
        }

        private void serve() {
            HttpRequest.HeaderLookup lookup = name ->
                    headers.get(name.equals("host") ? ":authority" : name, "").toString();
            HttpRequest request =
                    HttpRequest.of(lookup.get(":method"), lookup.get(":path"), lookup, client, body.toByteArray());
            httpService.service().serve(request, open(request.method().equals(HttpMethod.HEAD.name())));
        }

        private HttpExchange open(boolean isHead) {
            body = new ByteArrayOutputStream(0);
            ChannelHandlerContext context = connection.context();
            exchange = new HttpExchange(
                    context.executor(),
                    outputTurn,
                    ClientConnections.of(context.channel()),
                    new Http2ResponseWriter(connection, new StreamOutput(connection, stream), isHead),
                    admission == null ? () -> {} : admission::release);
            return exchange;
        }

        void onClosed() {
            if (admission != null) {
                admission.close();
            }
            if (exchange != null) {
                exchange.onDisconnect();
            }
        }
    }
}
