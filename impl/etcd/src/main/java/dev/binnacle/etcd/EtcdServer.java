package dev.binnacle.etcd;

import dev.binnacle.etcd.gateway.JsonGateway;
import dev.binnacle.etcd.http.HttpService;
import dev.binnacle.etcd.monitoring.ClientUsage;
import dev.binnacle.etcd.monitoring.DebugEndpoints;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.RpcMetrics;
import dev.binnacle.etcd.service.ServiceEnvironment;
import dev.binnacle.etcd.token.AuthenticationConfig;
import io.netty.channel.epoll.Epoll;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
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

    private final Listeners listeners;
    private final EtcdServices services;
    private volatile boolean acceptsCalls;

    private EtcdServer(Listeners listeners, EtcdServices services) {
        this.listeners = listeners;
        this.services = services;
    }

    /** Initializes the classes that would delay the first requests. Thread-safe. */
    public static void warmUp() {
        var _ = Epoll.isAvailable();
        JsonGateway.warmUp();
    }

    /**
     * Listens on all configured addresses. Until {@link #acceptCalls} it serves only health checks, metrics and the
     * version, and is not ready.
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
        RpcMetrics metrics =
                new RpcMetrics(registry, monitoring.measuresStreams(), monitoring.slowCallMin(), member::waitsDuring);
        Listeners listeners = new Listeners(
                config, metrics.byteCounters(), () -> member.view().heapBytes());
        ServiceEnvironment environment = ServiceEnvironment.ofSystem(listeners.scheduler(), listeners.memory());
        EtcdServices services = new EtcdServices(config, authentication, member, registry, metrics, environment);
        EtcdServer server = new EtcdServer(listeners, services);
        BooleanSupplier acceptsCalls = () -> server.acceptsCalls;
        HttpService endpoints = new DebugEndpoints(
                monitoring.servesProfiles(), monitoring.commandLine(), services.endpoints(true, acceptsCalls));
        BooleanSupplier authenticatesByCertificate = () -> authentication.authenticatesByCertificate()
                && member.view().authState().isEnabled();
        HttpService http = config.httpAccess().hasGateway()
                ? new JsonGateway(
                        services.definitions(),
                        services.readExecutor(),
                        config.limits().heapBytes(),
                        authenticatesByCertificate,
                        endpoints)
                : endpoints;
        ClientUsage usage = new ClientUsage(listeners.clientLimiter(), listeners.memory(), environment.clockNs());
        usage.register(registry, metrics::overloadCount);
        try {
            listeners.listen(
                    services.definitionsWith(usage),
                    new HttpAccessFilter(
                            config.httpAccess(),
                            (request, exchange) -> (server.acceptsCalls ? http : new StartingGateway(endpoints))
                                    .serve(request, exchange)),
                    services.endpoints(false, acceptsCalls),
                    acceptsCalls);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        return server;
    }

    /** Also serves gRPC and JSON calls from now on: the member has joined its cluster. */
    public void acceptCalls() {
        acceptsCalls = true;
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
        services.endStreams();
        listeners.stop(gracePeriod);
        services.close();
    }

    @Override
    public void close() {
        stop(GRACE_PERIOD_DEFAULT);
    }
}
