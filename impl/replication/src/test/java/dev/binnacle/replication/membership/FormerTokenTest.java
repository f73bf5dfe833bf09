package dev.binnacle.replication.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FormerTokenTest {
    private static final String PEER = "http://127.0.0.2:2380";
    private static final long ID_OF_NO_TOKEN = 7;
    private static final ReplicaConfig.Cluster CLUSTER = new ReplicaConfig.Cluster(
            "m1",
            Map.of("m1", List.of(URI.create("http://127.0.0.1:2380")), "m2", List.of(URI.create(PEER))),
            ClusterState.NEW,
            "typed",
            true,
            1,
            List.of("here", "elsewhere"));

    private static long idFrom(String token) {
        return ClusterIds.ofInitialMember(List.of(PEER), token);
    }

    private static Optional<String> usedByRunningPeer(long memberId, String announced) {
        ClusterMember member = new ClusterMember(memberId, "m2", List.of(PEER), List.of(), false);
        Sender sender = new Sender(memberId, ClusterIds.ofToken(announced), Map.of());
        return FormerToken.usedBy(List.of(new ClusterMembers(1, List.of(member), 0, sender)), CLUSTER);
    }

    @Test
    void the_ids_of_a_cluster_decide_between_the_readings() {
        assertThat(usedByRunningPeer(idFrom("elsewhere"), "here")).contains("elsewhere");
        assertThat(usedByRunningPeer(idFrom("typed"), "here")).isEmpty();
    }

    @Test
    void without_such_an_id_the_hash_of_the_sender_decides() {
        assertThat(usedByRunningPeer(ID_OF_NO_TOKEN, "elsewhere")).contains("elsewhere");
        assertThat(usedByRunningPeer(ID_OF_NO_TOKEN, "typed")).isEmpty();
    }

    @Test
    void an_empty_peer_of_an_earlier_release_is_followed_too() {
        ClusterMembers empty = ClusterMembers.ofEmptyMember(new Sender(idFrom("here"), 0, Map.of()));

        assertThat(FormerToken.usedBy(List.of(empty), CLUSTER)).contains("here");
    }

    @Test
    void an_empty_peer_of_an_earlier_release_outweighs_empty_peers_but_not_a_cluster() {
        ClusterMembers earlier = ClusterMembers.ofEmptyMember(new Sender(idFrom("here"), 0, Map.of()));
        Sender typed = new Sender(idFrom("typed"), 0, Map.of());

        assertThat(FormerToken.usedBy(List.of(earlier, ClusterMembers.ofEmptyMember(typed)), CLUSTER))
                .contains("here");
        assertThat(FormerToken.usedBy(List.of(earlier, new ClusterMembers(1, List.of(), 0, typed)), CLUSTER))
                .isEmpty();
    }

    @Test
    void a_cluster_with_an_unrelated_token_changes_nothing() {
        assertThat(usedByRunningPeer(idFrom("other"), "other")).isEmpty();
    }

    @Test
    void a_running_member_announces_what_an_earlier_release_reads_on_its_machine() {
        assertThat(CLUSTER.announcedToken()).isEqualTo("here");
    }
}
