package dev.binnacle.node;

import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.etcd.MonitoringConfig;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.tls.TlsFiles;
import io.netty.handler.ssl.SslContext;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Starts the server of the client port with the settings of the member. */
public final class EtcdServerFactory {
    private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

    private EtcdServerFactory() {}

    /**
     * Listens on the client URLs and serves health checks and metrics. {@link EtcdServer#acceptCalls} adds everything
     * else.
     *
     * @param serverConfig from {@link #serverConfig}
     */
    static EtcdServer start(
            MemberConfig config,
            ServerConfig serverConfig,
            AuthenticationConfig authentication,
            MemberApi member,
            PrometheusRegistry registry)
            throws StartException {
        MemberConfig.MonitoringSettings monitoring = config.service().monitoring();
        MonitoringConfig monitoringConfig = new MonitoringConfig(
                monitoring.servesProfiles(),
                monitoring.measuresStreams(),
                Duration.ofNanos(monitoring.slowRequestNs()));
        try {
            return EtcdServer.start(serverConfig, authentication, monitoringConfig, member, registry);
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("client port: ", e);
        }
    }

    /** Reads the TLS files, so that an invalid one is reported before the member does anything. */
    public static ServerConfig serverConfig(MemberConfig config) throws StartException {
        try {
            return readServerConfig(config);
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("client port: ", e);
        }
    }

    private static ServerConfig readServerConfig(MemberConfig config) throws IOException {
        MemberConfig.RequestLimits limits = config.service().limits();
        boolean isPinging = limits.keepAliveIntervalMs() > 0 && limits.keepAliveTimeoutMs() > 0;
        return new ServerConfig(
                new ServerConfig.ListenUrls(
                        config.urls().listenClient(),
                        config.urls().listenClientHttp(),
                        config.urls().listenMetrics(),
                        config.service().http().sharesPort()),
                new ServerConfig.ServerLimits(
                        limits.requestBytesMax(),
                        limits.txnOpsMax(),
                        (int) Math.min(limits.concurrentStreamsMax(), Integer.MAX_VALUE),
                        config.timing().leaseTtlSecondsMin()),
                new ServerConfig.KeepAliveConfig(
                        Duration.ofMillis(limits.keepAliveMinMs()),
                        isPinging ? Duration.ofMillis(limits.keepAliveIntervalMs()) : NEVER,
                        isPinging ? Duration.ofMillis(limits.keepAliveTimeoutMs()) : NEVER),
                Duration.ofMillis(config.timing().electionMs()),
                new ServerConfig.HttpAccess(
                        config.service().http().corsOrigins(),
                        config.service().http().hostWhitelist(),
                        config.service().http().hasGateway()),
                tls(config));
    }

    private static @Nullable SslContext tls(MemberConfig config) throws IOException {
        TlsFiles files = TlsConfigMapper.tlsFiles(
                config, config.service().clientTls(), config.urls().listenClient(), "client");
        return files == null ? null : files.serverContext(EtcdServer.ALPN);
    }
}
