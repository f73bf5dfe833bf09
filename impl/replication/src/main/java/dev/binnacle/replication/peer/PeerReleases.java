package dev.binnacle.replication.peer;

import dev.binnacle.replication.config.Release;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The release of this member, and the one that each peer has named in its last handshake. Thread-safe. */
public final class PeerReleases {
    private static final Logger LOG = LoggerFactory.getLogger(PeerReleases.class);

    private final Release own;
    private final Supplier<Set<Long>> peerIds;
    private final Map<Long, Release> releases = new ConcurrentHashMap<>();

    /** @param peerIds the other members of the cluster */
    public PeerReleases(PrometheusRegistry registry, Release own, Supplier<Set<Long>> peerIds) {
        this.own = own;
        this.peerIds = peerIds;
        registerOwn(registry);
        GaugeWithCallback.builder()
                .name("binnacle_peer_build_info")
                .help("The release and the commit that each other member had at its last contact with this one.")
                .labelNames("peer", "release", "commit")
                .callback(gauge -> {
                    for (long peerId : peerIds.get()) {
                        Release release = releases.get(peerId);
                        if (release != null) {
                            gauge.call(1, Long.toHexString(peerId), release.version(), release.commit());
                        }
                    }
                })
                .register(registry);
    }

    /** A member that waits for its data has no peers, but also names its release. */
    public static void registerOwn(PrometheusRegistry registry) {
        GaugeWithCallback.builder()
                .name("binnacle_build_info")
                .help("The release and the commit of Binnacle that this member runs.")
                .labelNames("release", "commit")
                .callback(gauge -> gauge.call(1, Release.CURRENT.version(), Release.CURRENT.commit()))
                .register(registry);
    }

    /** Also forgets former members, so that there are no more entries than members. */
    public void onHandshake(long peerId, Release release) {
        if (!release.equals(releases.put(peerId, release))) {
            Set<Long> current = peerIds.get();
            releases.keySet().removeIf(id -> id != peerId && !current.isEmpty() && !current.contains(id));
            LOG.atInfo()
                    .addKeyValue("remote-peer-id", Long.toHexString(peerId))
                    .addKeyValue("release", release.version())
                    .addKeyValue("commit", release.commit())
                    .log(release.equals(own) ? "a peer runs the same release" : "a peer runs another release");
        }
    }
}
