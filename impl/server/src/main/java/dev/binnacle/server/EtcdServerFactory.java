package dev.binnacle.server;

import dev.binnacle.config.ClientPortSettings;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.StartException;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.etcd.MonitoringConfig;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.tls.TlsFiles;
import io.netty.handler.ssl.SslContext;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Starts the server of the client port with the settings of the member. */
final class EtcdServerFactory {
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
    static ServerConfig serverConfig(MemberConfig config) throws StartException {
        try {
            return ClientPortSettings.of(config, tls(config));
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("client port: ", e);
        }
    }

    private static @Nullable SslContext tls(MemberConfig config) throws IOException {
        TlsFiles files = TlsConfigMapper.tlsFiles(
                config, config.service().clientTls(), config.urls().listenClient(), "client");
        return files == null ? null : files.serverContext(EtcdServer.ALPN);
    }
}
