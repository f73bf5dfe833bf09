package dev.binnacle.replication.peer;

import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.transport.PeerStats;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Metrics of the connections to other members. Samples them once per second, as often as the transport pings. */
public final class PeerMetrics {
    public static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final double NS_PER_SECOND = 1e9;

    private final PrometheusRegistry registry;
    private final String localId;
    private final Supplier<Map<Long, PeerStats>> stats;
    private final Histogram roundTrips;
    private final Counter disconnections;
    private Map<Long, PeerStats> last = Map.of();

    /** @param stats by member id */
    public PeerMetrics(PrometheusRegistry registry, long memberId, Supplier<Map<Long, PeerStats>> stats) {
        this.registry = registry;
        this.localId = Long.toHexString(memberId);
        this.stats = stats;
        MetricFactory factory = new MetricFactory(registry);
        roundTrips = factory.histogram(
                "etcd_network_peer_round_trip_time_seconds", "Round trip times of pings to peers.", 0.0001, 16, "To");
        disconnections = factory.counter(
                "etcd_network_disconnected_peers_total", "Lost connections to peers.", "Local", "Remote");
        registerCounter("etcd_network_peer_sent_bytes_total", "To", PeerStats::sentBytes);
        registerCounter("etcd_network_peer_received_bytes_total", "From", PeerStats::receivedBytes);
        registerCounter("etcd_network_peer_sent_failures_total", "To", PeerStats::sendFailures);
        registerCounter("etcd_network_peer_received_failures_total", "From", PeerStats::receiveFailures);
        registerPeers();
    }

    private void registerCounter(String name, String label, ToLongFunction<PeerStats> value) {
        CounterWithCallback.builder()
                .name(name)
                .help("As counted on the connections to each peer.")
                .labelNames(label)
                .callback(counter -> stats.get()
                        .forEach((id, peer) -> counter.call((double) value.applyAsLong(peer), Long.toHexString(id))))
                .register(registry);
    }

    private void registerPeers() {
        GaugeWithCallback.builder()
                .name("etcd_network_active_peers")
                .help("Peers that are connected.")
                .labelNames("Local", "Remote")
                .callback(gauge -> stats.get()
                        .forEach((id, peer) -> gauge.call(peer.isConnected() ? 1 : 0, localId, Long.toHexString(id))))
                .register(registry);
        GaugeWithCallback.builder()
                .name("etcd_network_known_peers")
                .help("Members of the cluster, with this one.")
                .labelNames("Local", "Remote")
                .callback(gauge -> {
                    gauge.call(1, localId, localId);
                    stats.get().keySet().forEach(id -> gauge.call(1, localId, Long.toHexString(id)));
                })
                .register(registry);
    }

    /** Once in each {@link #INTERVAL}, on one thread. */
    public void sample() {
        Map<Long, PeerStats> current = stats.get();
        current.forEach((id, peer) -> {
            String remoteId = Long.toHexString(id);
            if (peer.isConnected() && peer.roundTripNs() > 0) {
                roundTrips.labelValues(remoteId).observe(peer.roundTripNs() / NS_PER_SECOND);
            }
            PeerStats before = last.get(id);
            if (before != null && before.isConnected() && peer.connectedForMs() < before.connectedForMs()) {
                disconnections.labelValues(localId, remoteId).inc();
            }
        });
        last = current;
    }
}
