package dev.binnacle.transport;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a member's connections to its peers.
 *
 * @param memberId id of this member; 0 if not known yet, in which case it can send requests but no messages
 * @param clusterId id of this member's cluster; 0 if not known yet
 * @param listenUrls {@code http://host:port} or {@code https://host:port}, host an IP address or {@code localhost};
 *     port 0 selects a free port; may be empty
 * @param tls settings for all {@code https} URLs, both of this member and its peers; null without TLS
 * @param limits bounds on memory
 * @param timing intervals and the number of threads
 */
public record TransportConfig(
        long memberId,
        long clusterId,
        List<URI> listenUrls,
        @Nullable PeerTls tls,
        Limits limits,
        Timing timing) {
    public TransportConfig {
        listenUrls = List.copyOf(listenUrls);
        for (URI url : listenUrls) {
            PeerUrl.requireValid(url);
            if (PeerUrl.isTls(url) && tls == null) {
                throw new IllegalArgumentException("listening on " + url
                        + " needs a certificate and a key (or automatic TLS): configure both, or use http");
            }
        }
    }

    /** Returns a configuration without TLS and with the default limits and timing. */
    public static TransportConfig withoutTls(long memberId, long clusterId, List<URI> listenUrls) {
        return new TransportConfig(memberId, clusterId, listenUrls, null, Limits.DEFAULT, Timing.DEFAULT);
    }

    public TransportConfig withLimits(Limits newLimits) {
        return new TransportConfig(memberId, clusterId, listenUrls, tls, newLimits, timing);
    }

    public TransportConfig withTiming(Timing newTiming) {
        return new TransportConfig(memberId, clusterId, listenUrls, tls, limits, newTiming);
    }

    /**
     * Memory limits of each connection.
     *
     * @param frameBytesMax largest frame that is sent or accepted
     * @param queueCountMax number of messages in the queue for one peer
     * @param queueBytesMax size of the messages in that queue; a single message may be larger
     */
    public record Limits(int frameBytesMax, int queueCountMax, long queueBytesMax) {
        public static final Limits DEFAULT = new Limits(64 << 20, 4096, 128 << 20);

        public Limits {
            requirePositive(frameBytesMax, "frameBytesMax");
            requirePositive(queueCountMax, "queueCountMax");
            requirePositive(queueBytesMax, "queueBytesMax");
        }
    }

    /**
     * Intervals and threads.
     *
     * @param threadCount number of event loop threads; one is enough for a usual cluster
     * @param connectTimeoutMs total time for TCP, TLS and the handshake
     * @param backoffFirstMs pause after all URLs of a peer have failed for the first time; doubles each time
     * @param backoffMaxMs longest such pause
     * @param pingIntervalMs time between two pings on a connection
     * @param idleTimeoutMs time without received data after which a connection is closed
     */
    public record Timing(
            int threadCount,
            int connectTimeoutMs,
            int backoffFirstMs,
            int backoffMaxMs,
            int pingIntervalMs,
            int idleTimeoutMs) {
        /** The pauses are short, as in etcd: in a rolling restart, a member that has just started is needed at once. */
        public static final Timing DEFAULT = new Timing(1, 5000, 50, 100, 1500, 5000);

        public Timing {
            requirePositive(threadCount, "threadCount");
            requirePositive(connectTimeoutMs, "connectTimeoutMs");
            requirePositive(backoffFirstMs, "backoffFirstMs");
            requirePositive(backoffMaxMs - backoffFirstMs + 1L, "backoffMaxMs - backoffFirstMs + 1");
            requirePositive(pingIntervalMs, "pingIntervalMs");
            requirePositive(idleTimeoutMs - pingIntervalMs, "idleTimeoutMs - pingIntervalMs");
        }

        public Timing withIdleTimeoutMs(int timeoutMs) {
            return new Timing(threadCount, connectTimeoutMs, backoffFirstMs, backoffMaxMs, pingIntervalMs, timeoutMs);
        }
    }

    private static void requirePositive(long value, String name) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " must be positive, not " + value);
        }
    }
}
