package dev.binnacle.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterIdsTest {
    private static final List<String> DEFAULT_PEER_URLS = List.of("http://localhost:2380");

    /** etcd started without flags prints these two ids. */
    @Test
    void ids_of_a_default_member_are_those_of_a_default_etcd() {
        long memberId = ClusterIds.ofInitialMember(DEFAULT_PEER_URLS, "etcd-cluster");
        long clusterId = ClusterIds.ofCluster(List.of(memberId));

        assertThat(Long.toHexString(memberId)).isEqualTo("8e9e05c52164694d");
        assertThat(Long.toHexString(clusterId)).isEqualTo("cdf818194e3a8c32");
    }

    @Test
    void the_order_of_urls_and_members_does_not_matter() {
        long one = ClusterIds.ofInitialMember(List.of("http://a:1", "http://b:1"), "t");
        long other = ClusterIds.ofInitialMember(List.of("http://b:1", "http://a:1"), "t");

        assertThat(one).isEqualTo(other);
        assertThat(ClusterIds.ofCluster(List.of(one, 7L))).isEqualTo(ClusterIds.ofCluster(List.of(7L, one)));
    }

    @Test
    void a_member_added_again_later_gets_another_id() {
        assertThat(ClusterIds.ofAddedMember(DEFAULT_PEER_URLS, 1))
                .isNotEqualTo(ClusterIds.ofAddedMember(DEFAULT_PEER_URLS, 2));
    }
}
