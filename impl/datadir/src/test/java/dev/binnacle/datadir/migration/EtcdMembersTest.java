package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.datadir.MemberChange;
import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.command.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The changes of the membership that etcd accepts, and those that it refuses when it applies them. */
class EtcdMembersTest {
    private final EtcdMembers members = new EtcdMembers(1);

    @BeforeEach
    void start_with_one_member() throws IOException {
        assertThat(kind(MemberChange.Type.ADD_VOTER, 1, "{\"id\":1,\"peerURLs\":[\"http://a\"],\"name\":\"a\"}"))
                .contains(Kind.ADD_VOTER);
    }

    private Optional<Kind> kind(MemberChange.Type type, long memberId, String json) throws IOException {
        return members.apply(change(type, memberId, json)).map(EtcdMembers.AcceptedChange::kind);
    }

    private static MemberChange change(MemberChange.Type type, long memberId, String json) {
        return MemberChange.newBuilder()
                .setType(type)
                .setMemberId(memberId)
                .setMemberJson(ByteString.copyFromUtf8(json))
                .build();
    }

    @Test
    void a_member_is_added_with_its_addresses() throws IOException {
        var added = members.apply(
                change(MemberChange.Type.ADD_VOTER, -2, "{\"id\":18446744073709551614,\"peerURLs\":[\"http://b\"]}"));

        ClusterMember member = new ClusterMember(-2, "", List.of("http://b"), List.of(), false);
        assertThat(added)
                .contains(new EtcdMembers.AcceptedChange(
                        Kind.ADD_VOTER, -2, new Command.ChangeMembers(new MemberCommand.AddMember(member))));
        assertThat(members.list()).extracting(ClusterMember::memberId).containsExactly(1L, -2L);
    }

    @Test
    void a_member_with_the_address_of_another_is_refused() throws IOException {
        assertThat(kind(MemberChange.Type.ADD_VOTER, 2, "{\"peerURLs\":[\"http://a\"]}"))
                .isEmpty();
        assertThat(kind(MemberChange.Type.ADD_VOTER, 3, "{\"peerURLs\":[\"http://c\"]}"))
                .contains(Kind.ADD_VOTER);
        assertThat(kind(MemberChange.Type.UPDATE, 3, "{\"peerURLs\":[\"http://a\"]}"))
                .isEmpty();
        assertThat(kind(MemberChange.Type.UPDATE, 3, "{\"peerURLs\":[\"http://d\"]}"))
                .contains(Kind.UPDATE);
    }

    @Test
    void a_learner_is_promoted_once() throws IOException {
        assertThat(kind(MemberChange.Type.ADD_LEARNER, 2, "{\"peerURLs\":[\"http://b\"],\"isLearner\":true}"))
                .contains(Kind.ADD_LEARNER);
        assertThat(kind(MemberChange.Type.ADD_LEARNER, 3, "{\"peerURLs\":[\"http://c\"],\"isLearner\":true}"))
                .isEmpty();

        assertThat(kind(MemberChange.Type.ADD_VOTER, 2, "{\"isPromote\":true}")).contains(Kind.PROMOTE);
        assertThat(kind(MemberChange.Type.ADD_VOTER, 2, "{\"isPromote\":true}")).isEmpty();
        assertThat(members.list()).noneMatch(ClusterMember::isLearner);
    }

    @Test
    void a_removed_member_does_not_return() throws IOException {
        assertThat(kind(MemberChange.Type.ADD_VOTER, 2, "{\"peerURLs\":[\"http://b\"]}"))
                .contains(Kind.ADD_VOTER);

        assertThat(kind(MemberChange.Type.REMOVE, 2, "")).contains(Kind.REMOVE);
        assertThat(kind(MemberChange.Type.REMOVE, 2, "")).isEmpty();
        assertThat(kind(MemberChange.Type.ADD_VOTER, 2, "{\"peerURLs\":[\"http://b\"]}"))
                .isEmpty();
        assertThat(members.removed()).containsExactly(2L);
    }

    @Test
    void etcd_does_not_get_the_fields_of_a_healed_member() {
        String member = "{\"id\":18446744073709551615,\"name\":\"m1\"";
        byte[] healed = (member + ",\"generation\":2,\"isHealing\":false}").getBytes(StandardCharsets.UTF_8);

        assertThat(EtcdMemberWriter.withoutHealing(healed)).asString().isEqualTo(member + "}");
    }

    @Test
    void only_a_known_member_gets_what_it_has_published() {
        members.publish(new MemberCommand.PublishMember(1, "renamed", List.of("http://client")));
        members.publish(new MemberCommand.PublishMember(2, "stranger", List.of()));

        assertThat(members.list())
                .containsExactly(new ClusterMember(1, "renamed", List.of("http://a"), List.of("http://client"), false));
    }
}
