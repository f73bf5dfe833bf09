package dev.binnacle.server;

import dev.binnacle.config.AuthenticationFactory;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.StartException;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.WaitingServer;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.Network;
import dev.binnacle.node.peer.RejectingHandler;
import dev.binnacle.server.discovery.ClusterDiscovery;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.transport.netty.PeerTransport;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The ports of a member as sockets of the machine. */
final class SocketNetwork implements Network {
    private final MemberConfig config;
    private final TransportConfig transportConfig;
    private final ServerConfig serverConfig;

    /**
     * Reads the files of certificates and keys and tries the ports, so that a mistake is reported before the member
     * joins.
     */
    SocketNetwork(MemberConfig config) throws StartException {
        this.config = config;
        this.transportConfig = TlsConfigMapper.transportConfig(config, 0, 0);
        var unused = AuthenticationFactory.create(config);
        this.serverConfig = EtcdServerFactory.serverConfig(config);
        PortCheck.requireFree(config);
    }

    @Override
    public Transport openPeerPort(WalIdentity identity, PeerHandler handler) throws StartException {
        try {
            return PeerTransport.start(
                    TlsConfigMapper.transportConfig(config, identity.memberId(), identity.clusterId()), handler);
        } catch (IOException e) {
            throw StartException.of("peer port: ", e);
        }
    }

    @Override
    public CompletionStage<MemberConfig> discoverMembers() {
        return ClusterDiscovery.start(config);
    }

    @Override
    public Transport openPeerClient() {
        var clientConfig = new TransportConfig(
                0, 0, List.of(), transportConfig.tls(), transportConfig.limits(), transportConfig.timing());
        try {
            return PeerTransport.start(clientConfig, new RejectingHandler());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to the existing cluster: " + e.getMessage(), e);
        }
    }

    @Override
    public ClientPort openClientPort(MemberApi member, PrometheusRegistry registry) throws StartException {
        EtcdServer server =
                EtcdServerFactory.start(config, serverConfig, AuthenticationFactory.create(config), member, registry);
        return new SocketPort(server::acceptCalls, server::stop);
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) throws StartException {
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
