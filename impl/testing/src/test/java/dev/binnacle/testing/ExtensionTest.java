package dev.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class ExtensionTest {
    @RegisterExtension
    static final EtcdCluster SHARED = EtcdCluster.ofMembers(1);

    private static final List<EtcdCluster> USED = new ArrayList<>();

    @Nested
    class InANestedClass {
        @RegisterExtension
        final EtcdCluster own = EtcdCluster.ofMembers(1);

        @RegisterExtension
        final Clients clients = new Clients();

        @RepeatedTest(2)
        void tests_share_the_cluster_of_a_static_field_only() {
            USED.add(own);

            assertThat(clients.put(own.leader(), "k", "v")).isEqualTo(2);
            assertThat(clients.put(SHARED.leader(), "k", "v")).isEqualTo(1L + USED.size());
        }
    }

    @AfterAll
    static void only_the_shared_cluster_outlives_the_nested_class() {
        assertThat(SHARED.history().requests()).hasSameSizeAs(USED);
        USED.forEach(cluster -> assertThatThrownBy(cluster::leader).hasMessage("the cluster is closed"));
    }
}
