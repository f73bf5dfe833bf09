package dev.binnacle.node.monitoring;

import dev.binnacle.transport.ConnectionFailure;
import dev.binnacle.transport.PeerStats;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What the last samples say about the connection to one peer. There is one sample each second.
 *
 * @param delaysNs of the last three samples
 * @param lostNs the first sample after the last connection has ended, or the first sample of all
 * @param hangsNs when a connection that had hung was replaced at once
 */
record LinkHistory(PeerStats stats, long nowNs, List<Long> delaysNs, long lostNs, boolean hasHung, List<Long> hangsNs) {
    /** Shorter than a member remembers its pauses, because a pause may explain a hang. */
    private static final long HANGS_KEPT_NS = Duration.ofSeconds(25).toNanos();

    private static final long HANG_NS_MIN = Duration.ofSeconds(2).toNanos();
    private static final long AT_ONCE_NS = Duration.ofMillis(500).toNanos();

    static LinkHistory first(PeerStats stats, long nowNs) {
        return new LinkHistory(stats, nowNs, List.of(0L, 0L, 0L), nowNs, false, List.of());
    }

    /**
     * Where large packets are lost, a connection hangs until its timeout, and the next one works at once, because a
     * handshake is small. After a cut, the next connection fails, too.
     */
    LinkHistory next(PeerStats newStats, long newNs) {
        boolean hasEnded = stats.isConnected() && newStats.connectedForMs() < stats.connectedForMs();
        long newLostNs = hasEnded ? newNs : lostNs;
        boolean hung = hasEnded ? stats.pingWaitNs() >= HANG_NS_MIN : hasHung;
        long connectedNs = newNs - TimeUnit.MILLISECONDS.toNanos(newStats.connectedForMs());
        boolean isReplaced =
                hung && newStats.isConnected() && connectedNs - newLostNs <= AT_ONCE_NS + newStats.roundTripNs();
        List<Long> hangs = Stream.concat(hangsNs.stream(), isReplaced ? Stream.of(newNs) : Stream.empty())
                .filter(atNs -> newNs - atNs < HANGS_KEPT_NS)
                .toList();
        long delayNs = newStats.isConnected() ? Math.max(newStats.roundTripNs(), newStats.pingWaitNs()) : 0;
        return new LinkHistory(
                newStats,
                newNs,
                List.of(delaysNs.get(1), delaysNs.get(2), delayNs),
                newLostNs,
                hung && !newStats.isConnected(),
                hangs);
    }

    /** The median, so that one late answer does not count. */
    double delaySeconds() {
        return delaysNs.stream().sorted().toList().get(1) / 1e9;
    }

    double disconnectedSeconds() {
        return stats.isConnected() ? 0 : (nowNs - lostNs) / 1e9;
    }

    /** Whether the peer was reached, and one of the two has refused the other. */
    boolean isRefused() {
        return stats.lastFailure().kind() == ConnectionFailure.Kind.REFUSED;
    }
}
