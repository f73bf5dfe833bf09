package dev.binnacle.store.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.members.ClusterMember;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberJsonTest {

    @Test
    void a_member_is_written_as_etcd_does() {
        ClusterMember member =
                new ClusterMember(-1, "a\"<b\n", List.of("http://p:1", "http://p:2"), List.of("http://c"), true);

        String json = MemberJson.write(member);

        assertThat(json)
                .isEqualTo("{\"id\":18446744073709551615,\"peerURLs\":[\"http://p:1\",\"http://p:2\"],"
                        + "\"isLearner\":true,\"name\":\"a\\\"\\u003cb\\u000a\",\"clientURLs\":[\"http://c\"]}");
        assertThat(MemberJson.read(json)).isEqualTo(member);
    }

    @Test
    void a_member_that_never_started_has_no_name() {
        ClusterMember member = new ClusterMember(5, "", List.of("http://p"), List.of(), false);

        assertThat(MemberJson.write(member)).isEqualTo("{\"id\":5,\"peerURLs\":[\"http://p\"]}");
        assertThat(MemberJson.read(" { \"id\" : 5 , \"peerURLs\" : [ \"http://p\" ] , \"clientURLs\" : null } "))
                .isEqualTo(member);
        assertThat(MemberJson.read("{}").memberId()).isZero();
    }
}
