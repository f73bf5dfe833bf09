package dev.binnacle.etcd;

import dev.binnacle.etcd.ServerConfig.KeepAliveConfig;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.direct.DirectMethods;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.http.LimitedHttpService;
import dev.binnacle.etcd.http.SharedPortNegotiator;
import dev.binnacle.etcd.http.SharedPortNegotiator.PortProtocols;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.rpc.GzipResponses;
import dev.binnacle.etcd.rpc.LazyGzip;
import dev.binnacle.etcd.rpc.ReceivedMessage;
import dev.binnacle.tls.ConnectionLimiter;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import jdk.net.ExtendedSocketOptions;

/** The listening sockets and their threads: one gRPC server per address, all on the same event loops. */
final class Listeners {
    private static final int EVENT_LOOPS_MAX = 4;
    private static final int FORCED_CLOSE_SECONDS_MAX = 1;
    /**
     * Bounds the memory that one message can take. {@link ReceivedMessage.SizeLimitedMarshaller} enforces etcd's
     * smaller limit with etcd's error.
     */
    private static final int BUFFERED_MESSAGE_FACTOR_MAX = 8;

    /** The default of Go's gRPC library, which etcd uses. */
    private static final int METADATA_BYTES_MAX = 16 << 20;

    // TCP keep-alives as etcd sends them. Without them, firewalls forget the connection of a quiet watch.
    private static final int KEEP_ALIVE_IDLE_SECONDS = 30;
    private static final int KEEP_ALIVE_INTERVAL_SECONDS = 15;
    private static final int KEEP_ALIVE_PROBES_MAX = 9;

    private static final Set<String> FREQUENT_METHODS = Set.of(
            KVGrpc.getRangeMethod().getFullMethodName(),
            KVGrpc.getPutMethod().getFullMethodName(),
            KVGrpc.getDeleteRangeMethod().getFullMethodName(),
            KVGrpc.getTxnMethod().getFullMethodName(),
            LeaseGrpc.getLeaseGrantMethod().getFullMethodName());

    private final ServerConfig config;
    private final ServerStreamTracer.Factory byteCounter;
    private final MemoryAccount memory;
    private final ConnectionLimiter clientLimiter = ConnectionLimiter.forClients();
    private final EventLoopGroup acceptors;
    private final EventLoopGroup eventLoops;
    private final List<Server> clientServers = new ArrayList<>();
    private final List<Server> clientHttpServers = new ArrayList<>();
    private final List<Server> metricsServers = new ArrayList<>();

    Listeners(ServerConfig config, ServerStreamTracer.Factory byteCounter, LongSupplier indexBytes) {
        this.config = config;
        this.byteCounter = byteCounter;

        IoHandlerFactory io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        int threads = Math.min(Runtime.getRuntime().availableProcessors(), EVENT_LOOPS_MAX);
        acceptors = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("etcd-accept", true), io);
        eventLoops = new MultiThreadIoEventLoopGroup(threads, new DefaultThreadFactory("etcd-io", true), io);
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
            List<ServerServiceDefinition> services,
            HttpService clientHttp,
            HttpService metricsHttp,
            BooleanSupplier acceptsCalls)
            throws IOException {
        ServerConfig.ListenUrls addresses = config.addresses();

        ConnectionLimiter metricsLimiter = ConnectionLimiter.forMetrics();
        PortProtocols clientProtocols =
                addresses.clientHttpUrls().isEmpty() ? PortProtocols.GRPC_AND_HTTP : PortProtocols.GRPC;
        for (ListenAddress address : ListenAddress.of(addresses.clientUrls(), config.tls())) {
            clientServers.add(listen(
                    address,
                    services,
                    negotiator(address, services, clientProtocols, clientHttp, acceptsCalls),
                    clientProtocols == PortProtocols.GRPC || address.tls() == null,
                    clientLimiter));
        }
        for (ListenAddress address : ListenAddress.of(addresses.clientHttpUrls(), config.tls())) {
            clientHttpServers.add(listen(
                    address,
                    List.of(),
                    negotiator(address, List.of(), PortProtocols.HTTP, clientHttp, () -> true),
                    false,
                    clientLimiter));
        }
        for (ListenAddress address : ListenAddress.of(addresses.metricsUrls(), config.tls())) {
            metricsServers.add(listen(
                    address,
                    List.of(),
                    negotiator(address, List.of(), PortProtocols.HTTP, metricsHttp, () -> true),
                    false,
                    metricsLimiter));
        }
    }

    private SharedPortNegotiator negotiator(
            ListenAddress address,
            List<ServerServiceDefinition> services,
            PortProtocols protocols,
            HttpService http,
            BooleanSupplier acceptsCalls) {
        DirectMethods direct = DirectMethods.of(
                services.stream()
                        .flatMap(service -> service.getMethods().stream())
                        .filter(method -> FREQUENT_METHODS.contains(
                                method.getMethodDescriptor().getFullMethodName())),
                byteCounter.newServerStreamTracer("", new Metadata()));
        return new SharedPortNegotiator(
                protocols,
                address.tls(),
                new LimitedHttpService(http, bufferedMessageBytesMax(), memory),
                direct,
                acceptsCalls);
    }

    /**
     * @param hasPingRules whether the flags {@code --grpc-keepalive-*} apply. etcd serves a port that has both TLS and
     *     HTTP with Go's HTTP server, which answers every ping and sends none
     */
    private Server listen(
            ListenAddress address,
            List<ServerServiceDefinition> services,
            SharedPortNegotiator negotiator,
            boolean hasPingRules,
            ConnectionLimiter limiter)
            throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        address.socketAddress(), InternalNettyServerCredentials.create(negotiator))
                .directExecutor()
                .bossEventLoopGroup(acceptors)
                .workerEventLoopGroup(eventLoops)
                .channelFactory(() -> {
                    ServerChannel socket = new ReflectiveChannelFactory<>(address.channelType()).newChannel();
                    socket.pipeline().addFirst(limiter);
                    return socket;
                })
                .maxInboundMessageSize(bufferedMessageBytesMax())
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                .decompressorRegistry(LazyGzip.registry())
                .compressorRegistry(GzipResponses.registry())
                .intercept(new GzipResponses())
                .maxConcurrentCallsPerConnection(config.limits().streamsPerConnectionMax())
                // gRPC's timeout would also close HTTP/1.1 connections; HttpVersionDetector has its own timeout.
                .handshakeTimeout(Long.MAX_VALUE, TimeUnit.MILLISECONDS)
                .addStreamTracerFactory(byteCounter);
        setPingRules(builder, hasPingRules);
        if (!address.isUnixSocket()) {
            sendTcpKeepAlives(builder);
        }
        if (config.addresses().sharesPorts() && Epoll.isAvailable() && !address.isUnixSocket()) {
            builder.withOption(UnixChannelOption.SO_REUSEPORT, true);
        }
        services.forEach(builder::addService);
        try {
            return builder.build().start();
        } catch (IOException e) {
            Throwable reason = e.getCause() == null ? e : e.getCause();
            throw new IOException(
                    "cannot listen on " + address.url() + ": " + reason.getMessage()
                            + "; stop the process that uses the address or choose another address",
                    e);
        }
    }

    private void setPingRules(NettyServerBuilder builder, boolean hasPingRules) {
        KeepAliveConfig keepAlive = config.keepAlive();
        builder.permitKeepAliveWithoutCalls(!hasPingRules)
                .permitKeepAliveTime(
                        hasPingRules ? keepAlive.clientIntervalMin().toNanos() : 0, TimeUnit.NANOSECONDS)
                .keepAliveTime(hasPingRules ? keepAlive.interval().toNanos() : Long.MAX_VALUE, TimeUnit.NANOSECONDS)
                .keepAliveTimeout(keepAlive.timeout().toNanos(), TimeUnit.NANOSECONDS);
    }

    /** gRPC turns them on, but leaves the kernel's two hours before the first one. */
    private static void sendTcpKeepAlives(NettyServerBuilder builder) {
        boolean isEpoll = Epoll.isAvailable();
        builder.withChildOption(
                        isEpoll
                                ? EpollChannelOption.TCP_KEEPIDLE
                                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                        KEEP_ALIVE_IDLE_SECONDS)
                .withChildOption(
                        isEpoll
                                ? EpollChannelOption.TCP_KEEPINTVL
                                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                        KEEP_ALIVE_INTERVAL_SECONDS)
                .withChildOption(
                        isEpoll
                                ? EpollChannelOption.TCP_KEEPCNT
                                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT),
                        KEEP_ALIVE_PROBES_MAX);
    }

    private int bufferedMessageBytesMax() {
        long bytes = (long) BUFFERED_MESSAGE_FACTOR_MAX * config.limits().messageBytesMax();
        return (int) Math.min(bytes, Integer.MAX_VALUE);
    }

    List<InetSocketAddress> clientAddresses() {
        return addresses(clientServers);
    }

    List<InetSocketAddress> clientHttpAddresses() {
        return addresses(clientHttpServers);
    }

    List<InetSocketAddress> metricsAddresses() {
        return addresses(metricsServers);
    }

    private static List<InetSocketAddress> addresses(List<Server> servers) {
        return servers.stream()
                .flatMap(server -> server.getListenSockets().stream())
                .filter(InetSocketAddress.class::isInstance) // unix sockets have no address of this type
                .map(InetSocketAddress.class::cast)
                .toList();
    }

    void stop(Duration gracePeriod) {
        List<Server> servers = new ArrayList<>(clientServers);
        servers.addAll(clientHttpServers);
        servers.addAll(metricsServers);
        servers.forEach(Server::shutdown);
        long deadlineNs = System.nanoTime() + gracePeriod.toNanos();
        try {
            for (Server server : servers) {
                if (!server.awaitTermination(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    server.shutdownNow();
                }
            }
            for (Server server : servers) {
                server.awaitTermination(FORCED_CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            servers.forEach(Server::shutdownNow);
            Thread.currentThread().interrupt();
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
