package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InitialStateTest {
    private static MemberConfig configOfFirst(String initialCluster) throws ConfigException {
        var flags = Map.of(
                "name", "m1", "initial-advertise-peer-urls", "http://127.0.0.1:1", "initial-cluster", initialCluster);
        return ConfigLoader.load(flags, Map.of()).config();
    }

    @Test
    void flags_that_disagree_about_the_urls_of_the_member_are_refused_with_both_lists() throws Exception {
        MemberConfig config = configOfFirst("m1=http://127.0.0.1:3,m1=http://127.0.0.1:2");

        assertThatThrownBy(() -> InitialState.ofNewCluster(config.replica()))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith("--initial-cluster has m1=http://127.0.0.1:2,http://127.0.0.1:3"
                        + " but --initial-advertise-peer-urls is http://127.0.0.1:1;");
    }

    @Test
    void two_members_with_the_same_url_are_refused() throws Exception {
        MemberConfig config = configOfFirst("m1=http://127.0.0.1:1,m2=http://127.0.0.1:1");

        assertThatThrownBy(() -> InitialState.ofNewCluster(config.replica()))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("duplicate url http://127.0.0.1:1");
    }

    @Test
    void the_first_entries_add_the_members_in_the_order_of_their_ids_whatever_their_names() throws Exception {
        String url = "=http://127.0.0.1:";
        MemberConfig one = configOfFirst("m1" + url + "1,m2" + url + "2,m3" + url + "3");
        MemberConfig other = configOfFirst("m1" + url + "1,m2" + url + "3,m3" + url + "2");

        for (MemberConfig config : List.of(one, other)) {
            assertThat(InitialState.ofNewCluster(config.replica()).members())
                    .map(ClusterMember::memberId)
                    .isSortedAccordingTo(Long::compareUnsigned);
        }
    }
}
