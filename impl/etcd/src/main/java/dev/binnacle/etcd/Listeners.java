package dev.binnacle.etcd;

import dev.binnacle.etcd.ServerConfig.KeepAliveConfig;
import dev.binnacle.etcd.connection.EventLoopTurns;
import dev.binnacle.etcd.connection.SocketQueue;
import dev.binnacle.etcd.grpc.GrpcServices;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.http.LimitedHttpService;
import dev.binnacle.etcd.http.Port;
import dev.binnacle.etcd.http2.Pings;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.tls.ConnectionLimiter;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import jdk.net.ExtendedSocketOptions;

/** The listening sockets and their threads: all addresses share the same event loops. */
final class Listeners {
    private static final int EVENT_LOOPS_MAX = 4;
    private static final int FORCED_CLOSE_SECONDS_MAX = 1;
    /** JSON takes more bytes than the message, whose own limit applies after the conversion. */
    private static final int BODY_FACTOR_MAX = 8;

    /** What etcd's gRPC library allows a client that has no open call. */
    private static final Duration IDLE_PING_INTERVAL_MIN = Duration.ofHours(2);

    // TCP keep-alives as etcd sends them. Without them, firewalls forget the connection of a quiet watch.
    private static final int KEEP_ALIVE_IDLE_SECONDS = 30;
    private static final int KEEP_ALIVE_INTERVAL_SECONDS = 15;
    private static final int KEEP_ALIVE_PROBES_MAX = 9;

    private final ServerConfig config;
    private final GrpcServices.ByteCounters byteCounters;
    private final MemoryAccount memory;
    private final ConnectionLimiter clientLimiter = ConnectionLimiter.forClients();
    private final EventLoopGroup acceptors;
    private final EventLoopGroup eventLoops;
    private final Map<EventExecutor, EventLoopTurns> turns = new HashMap<>();
    private final List<Channel> clientSockets = new ArrayList<>();
    private final List<Channel> clientHttpSockets = new ArrayList<>();
    private final List<Channel> metricsSockets = new ArrayList<>();

    /** Once it is closed, it also closes each connection that was accepted before and is added later. */
    private final ChannelGroup connections = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);

    Listeners(ServerConfig config, GrpcServices.ByteCounters byteCounters, LongSupplier indexBytes) {
        this.config = config;
        this.byteCounters = byteCounters;

        IoHandlerFactory io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        int threads = Math.min(Runtime.getRuntime().availableProcessors(), EVENT_LOOPS_MAX);
        acceptors = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("etcd-accept", true), io);
        eventLoops = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory("etcd-io", true), io);
        eventLoops.forEach(loop -> turns.put(loop, new EventLoopTurns(loop, System::nanoTime)));
        memory = new MemoryAccount(config.limits().heapBytes(), indexBytes, acceptors, System::nanoTime);
    }

    ConnectionLimiter clientLimiter() {
        return clientLimiter;
    }

    MemoryAccount memory() {
        return memory;
    }

    ScheduledExecutorService scheduler() {
        return acceptors;
    }

    /** @param acceptsCalls whether gRPC connections are accepted; until then they wait */
    void listen(
            List<ServedMethod<?, ?>> services,
            HttpService clientHttp,
            HttpService metricsHttp,
            BooleanSupplier acceptsCalls)
            throws IOException {
        ServerConfig.ListenUrls addresses = config.addresses();

        GrpcServices grpc = new GrpcServices(services, byteCounters, acceptsCalls);
        GrpcServices none = new GrpcServices(List.of(), byteCounters, () -> true);
        Port.Protocols ofClients =
                addresses.clientHttpUrls().isEmpty() ? Port.Protocols.GRPC_AND_HTTP : Port.Protocols.GRPC;
        for (ListenAddress address : ListenAddress.of(addresses.clientUrls(), config.tls())) {
            clientSockets.add(listen(address, port(address, ofClients, clientHttp, grpc), clientLimiter));
        }
        for (ListenAddress address : ListenAddress.of(addresses.clientHttpUrls(), config.tls())) {
            clientHttpSockets.add(listen(address, port(address, Port.Protocols.HTTP, clientHttp, none), clientLimiter));
        }
        ConnectionLimiter metricsLimiter = ConnectionLimiter.forMetrics();
        for (ListenAddress address : ListenAddress.of(addresses.metricsUrls(), config.tls())) {
            metricsSockets.add(listen(address, port(address, Port.Protocols.HTTP, metricsHttp, none), metricsLimiter));
        }
    }

    /** etcd serves a port that has both TLS and HTTP with Go's HTTP server, which has no rules for pings. */
    private Port port(ListenAddress address, Port.Protocols protocols, HttpService http, GrpcServices grpc) {
        boolean hasPingRules = protocols == Port.Protocols.GRPC
                || (protocols == Port.Protocols.GRPC_AND_HTTP && address.tls() == null);
        long bodyBytesMax = (long) BODY_FACTOR_MAX * config.limits().messageBytesMax();
        return new Port(
                protocols,
                address.tls(),
                new LimitedHttpService(http, (int) Math.min(bodyBytesMax, Integer.MAX_VALUE), memory),
                grpc,
                config.limits().streamsPerConnectionMax(),
                hasPingRules ? pingRules(config.keepAlive()) : Pings.Rules.NONE);
    }

    private static Pings.Rules pingRules(KeepAliveConfig flags) {
        return new Pings.Rules(
                flags.clientIntervalMin().toNanos(),
                IDLE_PING_INTERVAL_MIN.toNanos(),
                flags.interval().toNanos(),
                flags.timeout().toNanos());
    }

    private Channel listen(ListenAddress address, Port port, ConnectionLimiter limiter) throws IOException {
        ServerBootstrap server = new ServerBootstrap()
                .group(acceptors, eventLoops)
                .channel(address.channelType())
                .handler(limiter)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        port.serve(connection, Objects.requireNonNull(turns.get(connection.eventLoop())));
                        connections.add(connection);
                    }
                });
        if (!address.isUnixSocket()) {
            sendTcpKeepAlives(server);
        }
        if (config.addresses().sharesPorts() && Epoll.isAvailable() && !address.isUnixSocket()) {
            server.option(UnixChannelOption.SO_REUSEPORT, true);
        }
        ChannelFuture bound = server.bind(address.socketAddress()).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + address.url() + ": " + bound.cause().getMessage()
                            + "; stop the process that uses the address or choose another address",
                    bound.cause());
        }
        return bound.channel();
    }

    private static void sendTcpKeepAlives(ServerBootstrap server) {
        boolean isEpoll = Epoll.isAvailable();
        server.childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(
                        isEpoll
                                ? EpollChannelOption.TCP_KEEPIDLE
                                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                        KEEP_ALIVE_IDLE_SECONDS)
                .childOption(
                        isEpoll
                                ? EpollChannelOption.TCP_KEEPINTVL
                                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                        KEEP_ALIVE_INTERVAL_SECONDS)
                .childOption(
                        isEpoll
                                ? EpollChannelOption.TCP_KEEPCNT
                                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT),
                        KEEP_ALIVE_PROBES_MAX);
    }

    List<InetSocketAddress> clientAddresses() {
        return addresses(clientSockets);
    }

    List<InetSocketAddress> clientHttpAddresses() {
        return addresses(clientHttpSockets);
    }

    List<InetSocketAddress> metricsAddresses() {
        return addresses(metricsSockets);
    }

    private static List<InetSocketAddress> addresses(List<Channel> sockets) {
        return sockets.stream()
                .map(Channel::localAddress)
                .filter(InetSocketAddress.class::isInstance) // unix sockets have no address of this type
                .map(InetSocketAddress.class::cast)
                .toList();
    }

    void stop(Duration gracePeriod) {
        Stream.of(clientSockets, clientHttpSockets, metricsSockets)
                .flatMap(List::stream)
                .filter(Channel::isOpen)
                .forEach(socket -> socket.close().awaitUninterruptibly(FORCED_CLOSE_SECONDS_MAX, TimeUnit.SECONDS));
        ChannelGroupFuture closed = connections.close();
        if (!closed.awaitUninterruptibly(gracePeriod.toNanos(), TimeUnit.NANOSECONDS)) {
            connections.forEach(
                    connection -> connection.eventLoop().execute(() -> SocketQueue.closeNow(connection.flush())));
            closed.awaitUninterruptibly(FORCED_CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        }
        shutDown(acceptors);
        shutDown(eventLoops);
    }

    private static void shutDown(EventLoopGroup threads) {
        // A loop closes only registered connections, so those that were just accepted must be registered first.
        for (EventExecutor loop : threads) {
            if (!loop.isShuttingDown()) {
                loop.submit(() -> {}).awaitUninterruptibly(FORCED_CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
            }
        }
        threads.shutdownGracefully(0, FORCED_CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
                .awaitUninterruptibly(FORCED_CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    }
}
