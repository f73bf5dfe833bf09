package dev.binnacle.config;

import dev.binnacle.etcd.ServerConfig;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The settings of the client port that the flags give. */
public final class ClientPortSettings {
    private static final Duration NEVER = Duration.ofNanos(Long.MAX_VALUE);

    private ClientPortSettings() {}

    /** @param tls null if no client URL uses TLS */
    public static ServerConfig of(MemberConfig config, @Nullable SslContext tls) {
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
                tls);
    }
}
