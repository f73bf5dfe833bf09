package dev.binnacle.server;

import dev.binnacle.config.AuthenticationFactory;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.WaitingServer;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.Network;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.peer.PeerReleases;
import dev.binnacle.replication.peer.WaitingMemberHandler;
import dev.binnacle.server.discovery.ClusterDiscovery;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerTls;
import dev.binnacle.transport.Transport;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.netty.PeerTransport;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The ports of a member as sockets of the machine. */
final class SocketNetwork implements Network {
    private final MemberConfig config;
    private final @Nullable PeerTls peerTls;
    private final ServerConfig serverConfig;

    SocketNetwork(MemberConfig config, StartChecks checks) {
        this.config = config;
        this.peerTls = checks.peerTls();
        this.serverConfig = checks.clientPort();
    }

    /** Members speak only TCP. One that lists only itself, as in a restore of kOps, needs no port for peers. */
    static List<URI> peerPortsOf(MemberConfig config) {
        boolean isAlone = config.replica().cluster().otherUrls().isEmpty();
        return config.urls().listenPeer().stream()
                .filter(url -> !isAlone || !url.getScheme().startsWith("unix"))
                .toList();
    }

    private TransportConfig transportConfig(long memberId, long clusterId, List<URI> listenUrls) {
        TransportConfig.Timing timing =
                TransportConfig.Timing.DEFAULT.withIdleTimeoutMs(config.timing().peerIdleMs());
        return new TransportConfig(memberId, clusterId, listenUrls, peerTls, TransportConfig.Limits.DEFAULT, timing);
    }

    @Override
    public Transport openPeerPort(WalIdentity identity, PeerHandler handler) throws StartException {
        try {
            return PeerTransport.start(
                    transportConfig(identity.memberId(), identity.clusterId(), peerPortsOf(config)), handler);
        } catch (IOException e) {
            throw StartException.of("peer port: ", e);
        }
    }

    @Override
    public CompletionStage<ReplicaConfig> discoverMembers() {
        return ClusterDiscovery.start(config).thenApply(MemberConfig::replica);
    }

    @Override
    public Transport openPeerClient() {

        try {
            return PeerTransport.start(transportConfig(0, 0, List.of()), WaitingMemberHandler.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to the existing cluster: " + e.getMessage(), e);
        }
    }

    @Override
    public ClientPort openClientPort(MemberApi member, PrometheusRegistry registry) throws StartException {
        try {
            EtcdServer server = EtcdServer.start(
                    serverConfig, AuthenticationFactory.create(config), config.monitoring(), member, registry);
            return new SocketPort(server::acceptCalls, server::stop);
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("client port: ", e);
        }
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) throws StartException {
        PeerReleases.registerOwn(registry);
        try {
            WaitingServer server = WaitingServer.start(serverConfig, reason, registry);
            return new SocketPort(() -> {}, gracePeriod -> server.close());
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("client port: ", e);
        }
    }

    private record SocketPort(Runnable opener, Consumer<Duration> stopper) implements ClientPort {
        @Override
        public void acceptCalls() {
            opener.run();
        }

        @Override
        public CompletionStage<Void> stop(Duration gracePeriod) {
            stopper.accept(gracePeriod);
            return CompletableFuture.completedFuture(null);
        }
    }
}
