package dev.binnacle.etcd.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberAddRequest;
import dev.binnacle.etcd.api.MemberAddResponse;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberRemoveRequest;
import dev.binnacle.etcd.api.MemberUpdateRequest;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterServiceTest {
    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private List<Member> members() {
        return server.cluster()
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembersList();
    }

    @Test
    void a_member_is_added_as_a_learner_promoted_updated_and_removed() {
        server.put("k", "v");
        MemberAddResponse added = server.cluster()
                .memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs("http://10.0.0.1:2380")
                        .setIsLearner(true)
                        .build());
        long id = added.getMember().getID();

        assertThat(added.getHeader().getRevision()).isZero();
        assertThat(added.getHeader().getMemberId()).isEqualTo(InMemoryMember.MEMBER_ID);
        assertThat(added.getMember().getIsLearner()).isTrue();
        assertThat(added.getMembersList()).isEqualTo(members()).hasSize(2);
        server.cluster()
                .memberPromote(MemberPromoteRequest.newBuilder().setID(id).build());
        assertThat(members()).noneMatch(Member::getIsLearner);
        server.cluster()
                .memberUpdate(MemberUpdateRequest.newBuilder()
                        .setID(id)
                        .addPeerURLs("anything")
                        .build());
        assertThat(members()).anyMatch(member -> member.getPeerURLs(0).equals("anything"));
        server.cluster().memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
        assertThat(members()).hasSize(1);
    }

    @Test
    void the_list_needs_a_quorum_only_when_it_should_be_linearizable() {
        server.member.injectedFailure = RequestFailure.TIMEOUT;

        assertThat(members()).extracting(Member::getName).containsExactly("default");
        assertThat(TestServer.errorOf(() -> server.cluster()
                        .memberList(MemberListRequest.newBuilder()
                                .setLinearizable(true)
                                .build())))
                .isEqualTo("UNAVAILABLE: etcdserver: request timed out");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://10.0.0.1:2380",
                " https://host:2380 ",
                "http://[::1]:2380",
                "unix://anything/at/all",
                "http://user@host:1",
            })
    void valid_urls_are_accepted(String url) throws InvalidRequestException {
        assertThat(PeerUrlValidator.validated(List.of(url))).containsExactly(url.strip());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "host:2380", "http://host", "http://host:1/path", "ftp://host:1", "http://::1:80", "http://%"
            })
    void invalid_urls_are_refused(String url) {
        assertThatThrownBy(() -> PeerUrlValidator.validated(List.of("http://good:1", url)))
                .isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void urls_are_sorted() throws InvalidRequestException {
        assertThat(PeerUrlValidator.validated(List.of("http://b:1", "http://a:1")))
                .containsExactly("http://a:1", "http://b:1");
    }
}
