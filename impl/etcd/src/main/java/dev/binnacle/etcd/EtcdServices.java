package dev.binnacle.etcd;

import dev.binnacle.etcd.auth.AuthQueries;
import dev.binnacle.etcd.auth.AuthService;
import dev.binnacle.etcd.auth.PasswordHasher;
import dev.binnacle.etcd.auth.PasswordLogin;
import dev.binnacle.etcd.concurrency.ElectionObserver;
import dev.binnacle.etcd.concurrency.ElectionService;
import dev.binnacle.etcd.concurrency.KeyQueue;
import dev.binnacle.etcd.concurrency.LockService;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.kv.KvService;
import dev.binnacle.etcd.kv.LeaseService;
import dev.binnacle.etcd.kv.RangeStreamHandler;
import dev.binnacle.etcd.maintenance.ClusterService;
import dev.binnacle.etcd.maintenance.MaintenanceService;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.monitoring.ClientUsage;
import dev.binnacle.etcd.monitoring.EndpointMetrics;
import dev.binnacle.etcd.monitoring.HealthService;
import dev.binnacle.etcd.monitoring.MemberMetrics;
import dev.binnacle.etcd.monitoring.MonitoringEndpoints;
import dev.binnacle.etcd.parts.LargeResponses;
import dev.binnacle.etcd.rpc.Authenticator;
import dev.binnacle.etcd.rpc.CallPreconditions;
import dev.binnacle.etcd.rpc.LeaderMonitor;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.RpcMetrics;
import dev.binnacle.etcd.rpc.StreamingCallRegistry;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.etcd.service.RequestMetrics;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.service.ServiceEnvironment;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.watch.WatchMetrics;
import dev.binnacle.etcd.watch.WatchResponseMapper;
import dev.binnacle.etcd.watch.WatchSender;
import dev.binnacle.etcd.watch.WatchService;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.store.command.RequestValidator;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The gRPC services and the monitoring endpoints of one member, without sockets. {@link EtcdServer} adds those. */
public final class EtcdServices implements AutoCloseable {

    private final MemberApi member;
    private final PrometheusRegistry registry;
    private final ServiceEnvironment environment;
    private final StreamingCallRegistry streamingCalls = new StreamingCallRegistry();

    private final EndpointMetrics endpointMetrics;
    private final ReadExecutor readExecutor;
    private final PasswordHasher passwordHasher;
    private final PasswordLogin passwordLogin;
    private final MethodFactory methods;
    private final List<ServedMethod<?, ?>> definitions;

    /** @param metrics registered in {@code registry}, which also receives the other metrics of the services */
    public EtcdServices(
            ServerConfig config,
            AuthenticationConfig authentication,
            MemberApi member,
            PrometheusRegistry registry,
            RpcMetrics metrics,
            ServiceEnvironment environment) {
        this.member = member;
        this.registry = registry;
        this.environment = environment;

        this.endpointMetrics = new EndpointMetrics(registry);
        this.readExecutor = new ReadExecutor(environment);
        this.passwordHasher = new PasswordHasher(authentication.bcryptCost(), environment);
        member.onAuthChange(authentication.tokenProvider()::onApplied);
        member.onAuthSnapshot(authentication.tokenProvider()::onSnapshot);
        LeaderMonitor leaderMonitor =
                new LeaderMonitor(member, streamingCalls, environment.timer(), config.electionTimeout());
        ServiceContext context = createContext(config.limits());
        MemberMetrics.register(registry, member, context.commandRunner(), leaderMonitor);
        this.methods = new MethodFactory(
                new CallPreconditions(
                        member,
                        metrics,
                        new Authenticator(member, authentication, environment.clockNs()),
                        leaderMonitor),
                metrics,
                streamingCalls,
                config.limits().messageBytesMax(),
                environment.memory().of(Share.RESPONSES));
        this.passwordLogin = new PasswordLogin(context, authentication.tokenProvider(), passwordHasher);
        this.definitions = createServices(config.limits(), context, methods);
        leaderMonitor.start();
        member.onDiskHang(streamingCalls::setDiskHanging);
    }

    private ServiceContext createContext(ServerConfig.ServerLimits limits) {
        MetricFactory metricFactory = new MetricFactory(registry);
        RequestMetrics requestMetrics = new RequestMetrics(metricFactory);
        return new ServiceContext(
                member,
                new RequestMapper(new RequestValidator(limits.txnOpsMax())),
                new ResponseMapper(member),
                new CommandRunner(member.replicator(), limits.requestBytesMax(), requestMetrics, environment),
                requestMetrics,
                metricFactory);
    }

    private List<ServedMethod<?, ?>> createServices(
            ServerConfig.ServerLimits limits, ServiceContext context, MethodFactory methods) {
        RangeStreamHandler rangeStreamHandler =
                new RangeStreamHandler(context, readExecutor, methods.responseMemory(), limits.requestBytesMax());
        LargeResponses largeResponses =
                new LargeResponses(readExecutor::of, environment, member.view().partSizeBytes());
        KeyQueue keyQueue = new KeyQueue(context, readExecutor, environment);

        WatchResponseMapper watchResponses =
                new WatchResponseMapper(context.responseMapper(), limits.messageBytesMax());
        WatchMetrics watchMetrics = new WatchMetrics(context.metricFactory());
        return Stream.of(
                        new KvService(context, readExecutor, largeResponses).definition(methods, rangeStreamHandler),
                        new WatchService(
                                        member,
                                        new WatchSender(watchResponses, largeResponses),
                                        watchMetrics,
                                        environment.memory(),
                                        limits.streamsPerConnectionMax())
                                .definition(methods),
                        new LeaseService(
                                        context,
                                        readExecutor,
                                        new RequestValidator(limits.txnOpsMax()),
                                        limits.leaseTtlSecondsMin(),
                                        environment.random())
                                .definition(methods),
                        new ClusterService(context).definition(methods),
                        new MaintenanceService(context, readExecutor).definition(methods),
                        new LockService(context, keyQueue).definition(methods),
                        new ElectionService(context, keyQueue, new ElectionObserver(context, readExecutor))
                                .definition(methods),
                        HealthService.definition(methods),
                        new AuthService(context, passwordHasher)
                                .definition(methods, new AuthQueries(context), passwordLogin))
                .flatMap(List::stream)
                .toList();
    }

    public List<ServedMethod<?, ?>> definitions() {
        return definitions;
    }

    /** Health checks, metrics and, with {@code hasVersion}, the version. */
    public HttpService endpoints(boolean hasVersion, BooleanSupplier acceptsCalls) {
        return new MonitoringEndpoints(member, endpointMetrics, registry, readExecutor, hasVersion, acceptsCalls);
    }

    /** etcd's services, and the one that only a server with sockets has. */
    List<ServedMethod<?, ?>> definitionsWith(ClientUsage usage) {
        return Stream.concat(definitions.stream(), usage.definition(methods, readExecutor).stream())
                .toList();
    }

    ReadExecutor readExecutor() {
        return readExecutor;
    }

    /** Ends all streams, including those that are opened later. Unary calls go on, except logins. */
    public void endStreams() {
        passwordLogin.stop();
        streamingCalls.closeAll();
    }

    @Override
    public void close() {
        readExecutor.close();
        environment.memory().close();
        passwordHasher.close();
    }
}
