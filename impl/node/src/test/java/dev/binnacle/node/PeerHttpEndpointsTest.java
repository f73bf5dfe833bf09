package dev.binnacle.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.Service;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.store.command.Command;
import dev.binnacle.transport.PeerHttpResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerHttpEndpointsTest {
    private final BareNode node = new BareNode();
    private final Service service = node.newService();

    @BeforeEach
    void start() {
        node.start();
    }

    private String get(String path) {
        PeerHttpResponse response = service.onPeerHttpRequest(path);
        return response.status() + " " + new String(response.body(), UTF_8).replace('"', '\'');
    }

    @Test
    void the_members_are_listed_as_etcd_does_it() {
        node.addMembers(List.of(Members.unstarted(1), Members.learner(2)));

        assertThat(get("/members?x=1"))
                .isEqualTo("200 [{'id':1,'peerURLs':['http://127.0.0.1:2380']},"
                        + "{'id':2,'peerURLs':['http://127.0.0.2:2380'],'isLearner':true,'name':'m2',"
                        + "'clientURLs':['http://127.0.0.2:2379']}]\n");
    }

    @Test
    void the_version_and_the_time_are_told_and_other_paths_are_not_found() {
        assertThat(get("/version")).startsWith("200 ").contains("'etcdcluster':'not_decided'");
        assertThat(get("/raft/probing")).isEqualTo("200 {'OK':true,'Now':'1970-01-11T00:00:00Z'}\n");
        assertThat(get("/raft")).isEqualTo("404 404 page not found\n");
    }

    @Test
    void only_a_member_with_a_leader_tells_whether_a_downgrade_is_enabled() {
        assertThat(get("/downgrade/enabled")).isEqualTo("500 failed linearized read: there is no leader\n");

        node.follow(2);
        assertThat(get("/downgrade/enabled")).isEqualTo("200 false");

        node.apply(new Command.SetDowngradeTarget("3.6.0"));
        assertThat(get("/downgrade/enabled")).isEqualTo("200 true");
    }
}
