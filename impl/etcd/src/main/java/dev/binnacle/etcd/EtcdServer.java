package dev.binnacle.etcd;

import dev.binnacle.etcd.ServerConfig.ServerLimits;
import dev.binnacle.etcd.auth.AuthQueries;
import dev.binnacle.etcd.auth.AuthService;
import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.etcd.auth.PasswordLogin;
import dev.binnacle.etcd.concurrency.ElectionObserver;
import dev.binnacle.etcd.concurrency.ElectionService;
import dev.binnacle.etcd.concurrency.KeyQueue;
import dev.binnacle.etcd.concurrency.LockService;
import dev.binnacle.etcd.gateway.JsonGateway;
import dev.binnacle.etcd.http.ClientMemory;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.kv.KvService;
import dev.binnacle.etcd.kv.LeaseService;
import dev.binnacle.etcd.kv.RangeStreamHandler;
import dev.binnacle.etcd.maintenance.ClusterService;
import dev.binnacle.etcd.maintenance.MaintenanceService;
import dev.binnacle.etcd.monitoring.DebugEndpoints;
import dev.binnacle.etcd.monitoring.EndpointMetrics;
import dev.binnacle.etcd.monitoring.HealthService;
import dev.binnacle.etcd.monitoring.MemberMetrics;
import dev.binnacle.etcd.monitoring.MonitoringEndpoints;
import dev.binnacle.etcd.rpc.Authenticator;
import dev.binnacle.etcd.rpc.CallPreconditions;
import dev.binnacle.etcd.rpc.LeaderMonitor;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.etcd.rpc.RpcMetrics;
import dev.binnacle.etcd.rpc.StreamingCallRegistry;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.etcd.service.RequestMetrics;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.watch.WatchMemory;
import dev.binnacle.etcd.watch.WatchMetrics;
import dev.binnacle.etcd.watch.WatchResponseMapper;
import dev.binnacle.etcd.watch.WatchService;
import dev.binnacle.store.command.RequestValidator;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.epoll.Epoll;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Serves etcd's gRPC services and the HTTP endpoints of one member on all configured addresses.
 *
 * <p>Threads: the event loop of a connection reads its requests, passes them to the {@link MemberApi} and writes the
 * responses. The member responds on its own threads, from which the response is passed back to the event loop. Large
 * reads run on a separate thread pool.
 */
public final class EtcdServer implements AutoCloseable {
    /** Application protocols to offer in TLS, in order of preference. */
    public static final List<String> ALPN = List.of("h2", "http/1.1");

    private static final Duration GRACE_PERIOD_DEFAULT = Duration.ofSeconds(1);

    /** When the memory for watch responses is full, a stream ends only if its client has not read for this time. */
    private static final long WATCH_READ_MS_MIN = 500;

    private final Listeners listeners;
    private final StreamingCallRegistry streamingCalls;
    private final ReadExecutor readExecutor;
    private final PasswordHasher passwordHasher;
    private final AtomicBoolean acceptsCalls;

    private EtcdServer(
            Listeners listeners,
            StreamingCallRegistry streamingCalls,
            ReadExecutor readExecutor,
            PasswordHasher passwordHasher,
            AtomicBoolean acceptsCalls) {
        this.listeners = listeners;
        this.streamingCalls = streamingCalls;
        this.readExecutor = readExecutor;
        this.passwordHasher = passwordHasher;
        this.acceptsCalls = acceptsCalls;
    }

    /** Initializes the classes that would delay the first requests. Thread-safe. */
    public static void warmUp() {
        var unused = Epoll.isAvailable();
        JsonGateway.warmUp();
    }

    /** Starts with etcd's default authentication settings. */
    public static EtcdServer start(ServerConfig config, MemberApi member, PrometheusRegistry registry)
            throws IOException {
        return start(config, AuthenticationConfig.defaults(), member, registry);
    }

    /** Starts and accepts calls at once. */
    public static EtcdServer start(
            ServerConfig config, AuthenticationConfig authentication, MemberApi member, PrometheusRegistry registry)
            throws IOException {
        EtcdServer server = start(config, authentication, MonitoringConfig.DEFAULT, member, registry);
        server.acceptCalls();
        return server;
    }

    /**
     * Listens on all configured addresses. Until {@link #acceptCalls} it serves only health checks, metrics and the
     * version.
     *
     * @param registry receives the metrics of the server; {@code /metrics} serves everything registered in it
     * @throws IOException if the server cannot listen on an address; the message names the address and the remedy
     */
    public static EtcdServer start(
            ServerConfig config,
            AuthenticationConfig authentication,
            MonitoringConfig monitoring,
            MemberApi member,
            PrometheusRegistry registry)
            throws IOException {
        RpcMetrics metrics = new RpcMetrics(registry, monitoring.measuresStreams(), monitoring.slowCallMin());
        EndpointMetrics endpointMetrics = new EndpointMetrics(registry);
        StreamingCallRegistry streamingCalls = new StreamingCallRegistry();
        MetricFactory metricFactory = new MetricFactory(registry);
        WatchMetrics watchMetrics = new WatchMetrics(metricFactory);
        ReadExecutor readExecutor = new ReadExecutor();
        PasswordHasher passwordHasher = new PasswordHasher(authentication.bcryptCost());
        member.onAuthChange(authentication.tokenProvider()::onApplied);
        Listeners listeners = new Listeners(config, metrics.byteCountingTracer());
        LeaderMonitor leaderMonitor =
                new LeaderMonitor(member, streamingCalls, listeners.scheduler(), config.electionTimeout());
        ServiceContext context = serviceContext(config, member, metricFactory);
        MemberMetrics.register(registry, member, context.commandRunner(), leaderMonitor);
        MethodFactory methods = new MethodFactory(
                new CallPreconditions(member, metrics, new Authenticator(member, authentication)),
                metrics,
                streamingCalls,
                config.limits().messageBytesMax(),
                new ClientMemory(config.limits().responseBytesMax(), System::nanoTime));
        List<ServerServiceDefinition> services = new ArrayList<>(
                services(config.limits(), context, methods, readExecutor, watchMetrics, listeners.scheduler()));
        services.add(new AuthService(context, passwordHasher)
                .definition(
                        methods,
                        new AuthQueries(context),
                        new PasswordLogin(context, authentication.tokenProvider(), passwordHasher)));
        HttpService endpoints = new DebugEndpoints(
                monitoring.servesProfiles(),
                new MonitoringEndpoints(member, endpointMetrics, registry, readExecutor, true));
        BooleanSupplier authenticatesByCertificate = () -> authentication.authenticatesByCertificate()
                && member.view().authState().isEnabled();
        HttpService http = config.httpAccess().hasGateway()
                ? new JsonGateway(services, readExecutor, authenticatesByCertificate, endpoints)
                : endpoints;
        AtomicBoolean acceptsCalls = new AtomicBoolean();
        EtcdServer server = new EtcdServer(listeners, streamingCalls, readExecutor, passwordHasher, acceptsCalls);
        try {
            listeners.listen(
                    services,
                    new HttpAccessFilter(
                            config.httpAccess(),
                            (request, exchange) -> (acceptsCalls.get() ? http : new StartingGateway(endpoints))
                                    .serve(request, exchange)),
                    new MonitoringEndpoints(member, endpointMetrics, registry, readExecutor, false),
                    acceptsCalls::get);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        leaderMonitor.start();
        return server;
    }

    /** Also serves gRPC and JSON calls from now on: the member has joined its cluster. */
    public void acceptCalls() {
        acceptsCalls.set(true);
    }

    private static ServiceContext serviceContext(ServerConfig config, MemberApi member, MetricFactory metricFactory) {
        ServerLimits limits = config.limits();
        RequestMetrics requestMetrics = new RequestMetrics(metricFactory);
        return new ServiceContext(
                member,
                new RequestMapper(new RequestValidator(limits.txnOpsMax())),
                new ResponseMapper(member),
                new CommandRunner(member.replicator(), limits.requestBytesMax(), requestMetrics),
                requestMetrics,
                metricFactory);
    }

    private static List<ServerServiceDefinition> services(
            ServerLimits limits,
            ServiceContext context,
            MethodFactory methods,
            ReadExecutor readExecutor,
            WatchMetrics watchMetrics,
            ScheduledExecutorService scheduler) {
        RangeStreamHandler rangeStreamHandler =
                new RangeStreamHandler(context, readExecutor, methods.responseMemory(), limits.requestBytesMax());
        KeyQueue keyQueue = new KeyQueue(context, readExecutor, scheduler);
        WatchMemory watchMemory = new WatchMemory(limits.watchBytesMax(), task -> {
            var unused = scheduler.schedule(task, WATCH_READ_MS_MIN, TimeUnit.MILLISECONDS);
        });
        WatchResponseMapper watchResponses =
                new WatchResponseMapper(context.responseMapper(), limits.messageBytesMax());
        return List.of(
                new KvService(context, readExecutor).definition(methods, rangeStreamHandler),
                new WatchService(
                                context.member(), watchResponses, watchMetrics, watchMemory, limits.openWatchBytesMax())
                        .definition(methods),
                new LeaseService(context, new RequestValidator(limits.txnOpsMax()), limits.leaseTtlSecondsMin())
                        .definition(methods),
                new ClusterService(context).definition(methods),
                new MaintenanceService(context, readExecutor).definition(methods),
                new LockService(context, keyQueue).definition(methods),
                new ElectionService(context, keyQueue, new ElectionObserver(context, readExecutor)).definition(methods),
                HealthService.definition(methods));
    }

    /** Addresses for clients in the order of the configuration, with the actual ports where port 0 was configured. */
    public List<InetSocketAddress> clientAddresses() {
        return listeners.clientAddresses();
    }

    /** As {@link #clientAddresses} for the HTTP-only addresses. */
    public List<InetSocketAddress> clientHttpAddresses() {
        return listeners.clientHttpAddresses();
    }

    /** As {@link #clientAddresses} for the metrics-only addresses. */
    public List<InetSocketAddress> metricsAddresses() {
        return listeners.metricsAddresses();
    }

    /**
     * Stops accepting connections, ends the streams, waits up to {@code gracePeriod} for calls in progress and then
     * cancels them.
     */
    public void stop(Duration gracePeriod) {
        streamingCalls.closeAll();
        listeners.stop(gracePeriod);
        readExecutor.close();
        passwordHasher.close();
    }

    @Override
    public void close() {
        stop(GRACE_PERIOD_DEFAULT);
    }
}
