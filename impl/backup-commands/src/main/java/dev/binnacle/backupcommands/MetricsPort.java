package dev.binnacle.backupcommands;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backup.ship.ShippingStatus;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers every HTTP request with the metrics of {@code backup run}, until the process ends. */
final class MetricsPort extends SimpleChannelInboundHandler<HttpRequest> {
    private static final int IDLE_SECONDS_MAX = 10;

    private final ShippingStatus status;
    private final LongSupplier silentSeconds;

    private MetricsPort(ShippingStatus status, LongSupplier silentSeconds) {
        this.status = status;
        this.silentSeconds = silentSeconds;
    }

    /** @param silentSeconds for how long the cluster has not answered, so that its newest changes are unknown */
    static void open(String address, ShippingStatus status, LongSupplier silentSeconds) throws IOException {
        Matcher parts =
                Pattern.compile("(?:http://)?\\[?(.*?)]?:([0-9]{1,5})/?").matcher(address);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 0xffff) {
            throw new IOException("--listen-metrics takes an address such as 127.0.0.1:2381, not '" + address + "'");
        }
        ChannelFuture bound = new ServerBootstrap()
                .group(new MultiThreadIoEventLoopGroup(
                        1, new DefaultThreadFactory("metrics", true), NioIoHandler.newFactory()))
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(
                                        new ReadTimeoutHandler(IDLE_SECONDS_MAX),
                                        new HttpServerCodec(new HttpDecoderConfig().setStrictLineParsing(false)),
                                        new MetricsPort(status, silentSeconds));
                    }
                })
                .bind(parts.group(1).isEmpty() ? "0.0.0.0" : parts.group(1), Integer.parseInt(parts.group(2)))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException("--listen-metrics: cannot listen on " + address + ": " + bound.cause());
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpRequest request) {
        StringBuilder text = new StringBuilder();
        status.register(
                (name, help, value) -> append(
                        text,
                        "gauge",
                        name,
                        help,
                        name.equals(ShippingStatus.AGE)
                                ? Math.max(value.getAsLong(), silentSeconds.getAsLong())
                                : value.getAsLong()),
                (name, help, value) -> append(text, "counter", name, help, value.getAsLong()));
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.copiedBuffer(text, UTF_8));
        response.headers().set("content-type", "text/plain; version=0.0.4").set("connection", "close");
        var _ = context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    private static void append(StringBuilder text, String type, String name, String help, long value) {
        text.append("# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n" + name + " " + value + "\n");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
