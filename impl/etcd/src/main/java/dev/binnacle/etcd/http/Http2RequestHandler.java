package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.grpc.GrpcHeaders;
import dev.binnacle.etcd.http2.Http2Server;
import dev.binnacle.etcd.http2.StreamOutput;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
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

    /** A request that is not yet received completely. */
    private record PartialHttpRequest(Http2Headers headers, ByteArrayOutputStream body, Reservation memory) {}

    private final Http2Server connection;
    private final Executor outputTurn;
    private final LimitedHttpService httpService;
    private final HttpClientIdentity client;
    private final boolean handlesAllStreams;
    private final IntObjectMap<PartialHttpRequest> requests = new IntObjectHashMap<>();
    private final IntObjectMap<HttpExchange> exchanges = new IntObjectHashMap<>();

    Http2RequestHandler(
            Http2Server connection,
            Http2FrameListener grpcListener,
            Port port,
            HttpClientIdentity client,
            Executor outputTurn) {
        super(grpcListener);
        this.connection = connection;
        this.httpService = port.http();
        this.outputTurn = outputTurn;
        this.client = client;
        this.handlesAllStreams = port.protocols() == Port.Protocols.HTTP;
        connection.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                closeStream(stream.id());
            }
        });
    }

    private void closeStream(int streamId) {
        removeRequest(streamId);
        HttpExchange exchange = exchanges.remove(streamId);
        if (exchange != null) {
            exchange.onDisconnect();
        }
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
        if (!handleHeaders(context, streamId, headers, endOfStream)) {
            super.onHeadersRead(context, streamId, headers, streamDependency, weight, exclusive, padding, endOfStream);
        }
    }

    private boolean handleHeaders(
            ChannelHandlerContext context, int streamId, Http2Headers headers, boolean endOfStream) {
        if (!isHttpStream(streamId)) { // otherwise these are trailers
            boolean endsCall = endOfStream && headers.method() == null;
            if (!handlesAllStreams && (GrpcHeaders.isGrpc(headers) || endsCall)) {
                return false;
            }
            var memory = httpService
                    .requestMemory()
                    .of(Share.REQUESTS)
                    .newReservation(
                            ClientConnections.of(context.channel()),
                            context.executor(),
                            () -> refuse(context, streamId, LimitedHttpService.NO_MEMORY));
            requests.put(streamId, new PartialHttpRequest(headers, new ByteArrayOutputStream(0), memory));
        }
        if (endOfStream) {
            serve(context, streamId);
        }
        return true;
    }

    private boolean isHttpStream(int streamId) {
        return requests.containsKey(streamId) || exchanges.containsKey(streamId);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        if (!isHttpStream(streamId)) {
            return super.onDataRead(context, streamId, data, padding, endOfStream);
        }
        int sizeBytes = data.readableBytes() + padding;
        PartialHttpRequest partialRequest = requests.get(streamId);
        if (partialRequest != null
                && partialRequest.body().size() + data.readableBytes() > httpService.bodyBytesMax()) {
            refuse(context, streamId, LimitedHttpService.BODY_TOO_LARGE);
        } else if (partialRequest != null
                && !endOfStream
                && !partialRequest.memory().tryAddReceived(data.readableBytes())) {
            refuse(context, streamId, LimitedHttpService.NO_MEMORY);
        } else if (partialRequest != null) {
            partialRequest.body().writeBytes(ByteBufUtil.getBytes(data));
        }
        if (endOfStream) {
            serve(context, streamId);
        }
        return sizeBytes;
    }

    private void refuse(ChannelHandlerContext context, int streamId, HttpResponse response) {
        removeRequest(streamId);
        open(context, streamId, false).respond(response);
    }

    private @Nullable PartialHttpRequest removeRequest(int streamId) {
        PartialHttpRequest removed = requests.remove(streamId);
        if (removed != null) {
            removed.memory().release();
        }
        return removed;
    }

    private void serve(ChannelHandlerContext context, int streamId) {
        PartialHttpRequest partialRequest = removeRequest(streamId);
        if (partialRequest == null) {
            return; // already refused
        }
        HttpRequest.HeaderLookup headers = name -> partialRequest
                .headers()
                .get(name.equals("host") ? ":authority" : name, "")
                .toString();
        HttpRequest request = HttpRequest.of(
                headers.get(":method"),
                headers.get(":path"),
                headers,
                client,
                partialRequest.body().toByteArray());
        boolean isHead = request.method().equals(HttpMethod.HEAD.name());
        httpService.service().serve(request, open(context, streamId, isHead));
    }

    private HttpExchange open(ChannelHandlerContext context, int streamId, boolean isHead) {
        HttpExchange exchange = new HttpExchange(
                context.executor(),
                outputTurn,
                ClientConnections.of(context.channel()),
                new Http2ResponseWriter(
                        connection, new StreamOutput(connection, connection.connection().stream(streamId)), isHead));
        exchanges.put(streamId, exchange);
        return exchange;
    }
}
