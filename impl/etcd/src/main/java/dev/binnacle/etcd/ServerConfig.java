package dev.binnacle.etcd;

import dev.binnacle.etcd.memory.Share;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Addresses, limits and access rules of the server.
 *
 * @param addresses listening addresses
 * @param limits sizes and counts that requests may not exceed
 * @param keepAlive HTTP/2 pings in both directions
 * @param electionTimeout of the member; after three election timeouts without a leader, streams that require one end
 * @param httpAccess allowed hosts and origins of plain HTTP requests
 * @param tls for every {@code https} address: server certificates and, if required, the verification of client
 *     certificates. Offers {@link EtcdServer#ALPN}. Creates a handler for each connection, so it can reload its files
 */
public record ServerConfig(
        ListenUrls addresses,
        ServerLimits limits,
        KeepAliveConfig keepAlive,
        Duration electionTimeout,
        HttpAccess httpAccess,
        @Nullable SslContext tls) {

    /** @throws IOException if the server could not listen on a URL, whatever else runs on the machine */
    public void checkAddresses() throws IOException {
        for (List<URI> urls : List.of(addresses.clientUrls(), addresses.clientHttpUrls(), addresses.metricsUrls())) {
            for (ListenAddress address : ListenAddress.of(urls, tls)) {
                address.checkUnixSocket();
            }
        }
    }

    public ServerConfig withTls(@Nullable SslContext newTls) {
        return new ServerConfig(addresses, limits, keepAlive, electionTimeout, httpAccess, newTls);
    }

    /**
     * URLs {@code http(s)://host:port}, where port 0 selects a free port, or {@code unix(s)://path}. An {@code http}
     * and an {@code https} URL may have the same address.
     *
     * @param clientUrls gRPC, and also HTTP if {@code clientHttpUrls} is empty
     * @param clientHttpUrls HTTP only; may be empty
     * @param metricsUrls only {@code /metrics} and the health checks; may be empty
     * @param sharesPorts whether other processes may listen on the same ports
     */
    public record ListenUrls(
            List<URI> clientUrls, List<URI> clientHttpUrls, List<URI> metricsUrls, boolean sharesPorts) {
        public ListenUrls {
            clientUrls = List.copyOf(clientUrls);
            clientHttpUrls = List.copyOf(clientHttpUrls);
            metricsUrls = List.copyOf(metricsUrls);
        }
    }

    /**
     * @param requestBytesMax largest proposal; a message that exceeds it by more than {@link #MESSAGE_OVERHEAD_BYTES}
     *     is rejected before it is parsed
     * @param txnOpsMax operations in one transaction
     * @param streamsPerConnectionMax concurrent calls on one connection
     * @param leaseTtlSecondsMin smaller TTLs are raised to this value
     * @param heapBytes from which each {@link Share} follows
     */
    public record ServerLimits(
            int requestBytesMax, int txnOpsMax, int streamsPerConnectionMax, long leaseTtlSecondsMin, long heapBytes) {
        /** How much larger than a proposal a message may be. */
        public static final int MESSAGE_OVERHEAD_BYTES = 512 * 1024;

        public static final ServerLimits DEFAULT = new ServerLimits(1_572_864, 128, Integer.MAX_VALUE, 2);

        /** For the largest heap of this JVM. */
        public ServerLimits(int requestBytesMax, int txnOpsMax, int streamsPerConnectionMax, long leaseTtlSecondsMin) {
            this(
                    requestBytesMax,
                    txnOpsMax,
                    streamsPerConnectionMax,
                    leaseTtlSecondsMin,
                    Runtime.getRuntime().maxMemory());
        }

        /** Of incomplete requests and of all responses that clients have not received yet. */
        public long bufferedBytesMax() {
            return Share.networkBytesMax(heapBytes);
        }

        /** Largest message that is parsed. */
        public int messageBytesMax() {
            return (int) Math.min((long) requestBytesMax + MESSAGE_OVERHEAD_BYTES, Integer.MAX_VALUE);
        }
    }

    /**
     * @param clientIntervalMin connections of clients that ping more often are closed
     * @param interval between pings that the server sends
     * @param timeout for the response to such a ping
     */
    public record KeepAliveConfig(Duration clientIntervalMin, Duration interval, Duration timeout) {
        public static final KeepAliveConfig DEFAULT =
                new KeepAliveConfig(Duration.ofSeconds(5), Duration.ofHours(2), Duration.ofSeconds(20));
    }

    /**
     * {@code *} allows any value.
     *
     * @param origins web pages whose scripts may read responses (CORS)
     * @param hosts host names accepted in requests without TLS
     * @param hasGateway whether {@code /v3/} serves the API as JSON
     */
    public record HttpAccess(Set<String> origins, Set<String> hosts, boolean hasGateway) {

        public HttpAccess {
            origins = Set.copyOf(origins);
            hosts = Set.copyOf(hosts);
        }
    }
}
