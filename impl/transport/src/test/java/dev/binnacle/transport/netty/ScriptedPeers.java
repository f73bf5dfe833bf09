package dev.binnacle.transport.netty;

import dev.binnacle.transport.HandshakeRefusal;
import dev.binnacle.transport.codec.FrameDecoder;
import dev.binnacle.transport.codec.FrameException;
import dev.binnacle.transport.codec.FrameType;
import dev.binnacle.transport.codec.HelloReply;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import io.netty.handler.codec.FixedLengthFrameDecoder;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sockets in memory, on the thread of the test and under a clock that the test moves. Only {@link #OPEN_PORT} accepts
 * connections, and the test plays the member behind it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // run() completes them
final class ScriptedPeers implements Sockets, AutoCloseable {
    static final int OPEN_PORT = 2380;

    final MockTicker clock = Ticker.newMockTicker();
    final ManualIoEventLoop loop =
            new ManualIoEventLoop(null, Thread.currentThread(), LocalIoHandler.newFactory(), clock);

    /** Each attempt to connect, as its port and its time in ms. */
    final List<String> attempts = new ArrayList<>();

    final List<FarEnd> connections = new ArrayList<>();
    boolean acceptsHandshakes = true;
    boolean answersPings = true;

    private final String name = UUID.randomUUID().toString();
    private final long startNs;
    private final Channel server;

    ScriptedPeers() {
        clock.advance(1, TimeUnit.HOURS);
        startNs = clock.nanoTime();
        server = new ServerBootstrap()
                .group(loop)
                .channel(LocalServerChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        connections.add(new FarEnd(channel));
                    }
                })
                .bind(new LocalAddress(name + OPEN_PORT))
                .channel();
        run();
    }

    void run() {
        for (int idleCount = 0; idleCount < 3; ) {
            idleCount = loop.runNow() == 0 ? idleCount + 1 : 0;
        }
    }

    void advanceMs(int durationMs) {
        run();
        for (int step = 0; step < durationMs; step++) {
            clock.advanceMillis(1);
            run();
        }
    }

    FarEnd newest() {
        return connections.getLast();
    }

    @Override
    public EventLoopGroup newGroup(int threadCount) {
        return loop;
    }

    @Override
    public Channel newChannel() {
        return new LocalChannel() {
            @Override
            public ChannelFuture connect(SocketAddress remote, ChannelPromise promise) {
                int port = ((InetSocketAddress) remote).getPort();
                attempts.add(port + " at " + TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNs));
                return super.connect(new LocalAddress(name + port), promise);
            }
        };
    }

    @Override
    public ServerChannel newServerChannel() {
        return new LocalServerChannel();
    }

    @Override
    public void close() {
        server.close();
        run();
    }

    /** The other member's end of a connection. */
    final class FarEnd extends FrameDecoder {
        final Channel channel;
        final List<FrameType> frames = new ArrayList<>();
        long lastPing;

        FarEnd(Channel channel) {
            this.channel = channel;
            setFrameBytesMax(1 << 24);
            channel.pipeline()
                    .addLast(
                            new FixedLengthFrameDecoder(Integer.BYTES) {
                                @Override
                                protected Object decode(ChannelHandlerContext context, ByteBuf in) {
                                    in.skipBytes(Integer.BYTES); // the magic number
                                    context.pipeline().remove(this);
                                    return Unpooled.EMPTY_BUFFER;
                                }
                            },
                            this);
        }

        long countOf(FrameType type) {
            return frames.stream().filter(type::equals).count();
        }

        void send(FrameType type, Consumer<ByteBuf> body) {
            ByteBuf out = Unpooled.buffer();
            int start = encoder.beginFrame(out, type);
            body.accept(out);
            encoder.endFrame(out, start);
            channel.writeAndFlush(out);
        }

        void accept() {
            send(FrameType.HELLO_REPLY, new HelloReply(null, 1, 2, new byte[0])::write);
        }

        void refuse(HandshakeRefusal reason) {
            send(FrameType.HELLO_REPLY, new HelloReply(reason, 1, 2, new byte[0])::write);
        }

        void pong() {
            send(FrameType.PONG, out -> out.writeLong(lastPing));
        }

        @Override
        public void onFrame(ChannelHandlerContext context, FrameType type, ByteBuf body) {
            frames.add(type);
            if (type == FrameType.HELLO && acceptsHandshakes) {
                accept();
            } else if (type == FrameType.PING) {
                lastPing = body.readLong();
                if (answersPings) {
                    pong();
                }
            }
        }

        @Override
        public void onInvalidFrame(ChannelHandlerContext context, FrameException reason) {
            throw new AssertionError(reason);
        }
    }
}
