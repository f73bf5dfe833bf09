package dev.binnacle.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.Release;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Label;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PeerReleasesTest {
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Set<Long> peerIds = new HashSet<>(Set.of(0xaL, 0xbL, 0xcL));
    private final PeerReleases releases = new PeerReleases(registry, Release.CURRENT, () -> peerIds);

    private List<String> labelsOf(String metric) {
        return registry.scrape(metric::equals).stream()
                .filter(snapshot -> snapshot.getMetadata().getName().equals(metric))
                .flatMap(snapshot -> snapshot.getDataPoints().stream())
                .map(point -> point.getLabels().stream().map(Label::getValue).collect(Collectors.joining(" ")))
                .toList();
    }

    @Test
    void a_member_names_its_own_release() {
        assertThat(labelsOf("binnacle_build_info"))
                .containsExactly(Release.CURRENT.commit() + " " + Release.CURRENT.version());
    }

    @Test
    void each_peer_has_the_release_of_its_last_handshake() {
        releases.onHandshake(0xa, new Release("2.0.0", "22222222"));
        releases.onHandshake(0xb, new Release("2.0.0", "22222222"));
        releases.onHandshake(0xa, new Release("", ""));

        assertThat(labelsOf("binnacle_peer_build_info"))
                .containsExactlyInAnyOrder("unknown a unknown", "22222222 b 2.0.0");
    }

    @Test
    void a_removed_member_is_not_shown() {
        releases.onHandshake(0xa, new Release("2.0.0", "22222222"));
        peerIds.remove(0xaL);

        assertThat(labelsOf("binnacle_peer_build_info")).isEmpty();
    }

    @Test
    void a_text_that_is_not_short_and_plain_is_not_shown() {
        releases.onHandshake(0xa, new Release("2.0\n", "2".repeat(Release.TEXT_LENGTH_MAX + 1)));

        assertThat(labelsOf("binnacle_peer_build_info")).containsExactly("unknown a unknown");
    }
}
