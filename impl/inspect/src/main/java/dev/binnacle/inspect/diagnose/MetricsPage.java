package dev.binnacle.inspect.diagnose;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufInputStream;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code GET /metrics} has returned. It is fetched with Netty, which takes the same TLS context as the gRPC calls.
 *
 * @param certificateExpirySeconds since the epoch, of the certificate that the member has shown
 */
record MetricsPage(int status, String text, OptionalLong certificateExpirySeconds) {
    private static final int BYTES_MAX = 16 << 20;

    /** Blocks while it resolves the host and connects. The connection ends with {@code loops} at the latest. */
    static CompletableFuture<MetricsPage> fetch(
            ClientEndpoint endpoint, @Nullable SslContext tls, EventLoopGroup loops, int timeoutMs) throws IOException {
        CompletableFuture<MetricsPage> page = new CompletableFuture<>();
        Bootstrap bootstrap = new Bootstrap()
                .group(loops)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (tls != null) {
                            channel.pipeline()
                                    .addLast(tls.newHandler(channel.alloc(), endpoint.host(), endpoint.port()));
                        }
                        channel.pipeline()
                                .addLast(
                                        new HttpClientCodec(),
                                        new HttpObjectAggregator(BYTES_MAX),
                                        new Exchange(endpoint, page));
                    }
                });
        Throwable failure = new IOException("the host has no address");
        for (InetAddress address : List.of(InetAddress.getAllByName(endpoint.host()))) {
            ChannelFuture attempt = bootstrap.connect(address, endpoint.port()).awaitUninterruptibly();
            if (attempt.isSuccess()) {
                return page;
            }
            failure = attempt.cause();
        }
        return CompletableFuture.failedFuture(failure);
    }

    private static final class Exchange extends SimpleChannelInboundHandler<FullHttpResponse> {
        private final ClientEndpoint endpoint;
        private final CompletableFuture<MetricsPage> page;

        Exchange(ClientEndpoint endpoint, CompletableFuture<MetricsPage> page) {
            this.endpoint = endpoint;
            this.page = page;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/metrics");
            request.headers()
                    .set(HttpHeaderNames.HOST, endpoint.authority())
                    .set(HttpHeaderNames.ACCEPT_ENCODING, "gzip");
            var _ = context.writeAndFlush(request);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) throws IOException {
            if (response.decoderResult().isFailure()) {
                throw new IOException("the answer is not HTTP; the port may need TLS, or serve only gRPC");
            }
            SslHandler tls = context.pipeline().get(SslHandler.class);
            OptionalLong expiry =
                    tls != null && tls.engine().getSession().getPeerCertificates()[0] instanceof X509Certificate shown
                            ? OptionalLong.of(shown.getNotAfter().toInstant().getEpochSecond())
                            : OptionalLong.empty();
            boolean isCompressed = response.headers().contains(HttpHeaderNames.CONTENT_ENCODING, "gzip", true);
            InputStream body = new ByteBufInputStream(response.content());
            try (InputStream text = isCompressed ? new GZIPInputStream(body) : body) {
                page.complete(new MetricsPage(
                        response.status().code(), new String(text.readNBytes(BYTES_MAX), UTF_8), expiry));
            }
            var _ = context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            page.completeExceptionally(
                    new IOException(
                            "the connection was closed; the port may need TLS or a client certificate (--cacert, --cert and --key)"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            page.completeExceptionally(cause);
            var _ = context.close();
        }
    }
}
