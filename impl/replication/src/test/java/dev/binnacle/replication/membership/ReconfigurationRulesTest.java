package dev.binnacle.replication.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.transport.PeerStats;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconfigurationRulesTest {
    private MemberTable table = MemberTable.EMPTY;
    private final ReconfigurationRules rules = new ReconfigurationRules(2);

    @BeforeEach
    void addTwoVotersAndOneLearner() {
        apply(new MemberCommand.AddMember(Members.voter(1)));
        apply(new MemberCommand.AddMember(Members.voter(2)));
        apply(new MemberCommand.AddMember(Members.learner(3)));
    }

    private void apply(MemberCommand command) {
        table = table.after(command);
    }

    private Optional<RequestFailure> rejectionOf(long serverId, MemberCommand command) {
        byte[] context = ProposalHeader.prepend(1, 1, MemberCodec.encode(command));
        return rules.rejectionOf(new ConfigurationChange(ConfigurationChange.Kind.UPDATE, serverId, context), table);
    }

    private Optional<RequestFailure> rejectionOfAdding(ClusterMember member) {
        return rejectionOf(member.memberId(), new MemberCommand.AddMember(member));
    }

    @Test
    void a_new_member_needs_an_id_and_a_url_that_nobody_has() {
        ClusterMember withTakenUrl =
                Members.voter(4).withPeerUrls(Members.voter(2).peerUrls());

        assertThat(rejectionOfAdding(Members.voter(4))).isEmpty();
        assertThat(rejectionOfAdding(Members.voter(2))).contains(RequestFailure.MEMBER_ID_EXISTS);
        assertThat(rejectionOfAdding(withTakenUrl)).contains(RequestFailure.PEER_URL_EXISTS);
    }

    @Test
    void the_id_of_a_removed_member_is_never_used_again() {
        apply(new MemberCommand.RemoveMember(2));

        assertThat(rejectionOfAdding(Members.voter(2))).contains(RequestFailure.MEMBER_NOT_FOUND);
    }

    @Test
    void the_limit_of_learners_refuses_only_further_learners() {
        assertThat(rejectionOfAdding(Members.learner(4))).isEmpty();

        apply(new MemberCommand.AddMember(Members.learner(4)));

        assertThat(rejectionOfAdding(Members.learner(5))).contains(RequestFailure.TOO_MANY_LEARNERS);
        assertThat(rejectionOfAdding(Members.voter(5))).isEmpty();
    }

    @Test
    void only_a_member_can_be_removed_and_only_a_learner_promoted() {
        assertThat(rejectionOf(2, new MemberCommand.RemoveMember(2))).isEmpty();
        assertThat(rejectionOf(9, new MemberCommand.RemoveMember(9))).contains(RequestFailure.MEMBER_NOT_FOUND);
        assertThat(rejectionOf(3, new MemberCommand.PromoteMember(3))).isEmpty();
        assertThat(rejectionOf(2, new MemberCommand.PromoteMember(2))).contains(RequestFailure.MEMBER_NOT_LEARNER);
    }

    @Test
    void a_member_may_keep_its_url_but_not_take_that_of_another() {
        List<String> urls = Members.voter(2).peerUrls();

        assertThat(rejectionOf(2, new MemberCommand.UpdateMember(2, urls))).isEmpty();
        assertThat(rejectionOf(1, new MemberCommand.UpdateMember(1, urls))).contains(RequestFailure.PEER_URL_EXISTS);
    }

    @Test
    void each_generation_of_a_member_is_replaced_once() {
        apply(new MemberCommand.ReplaceDataDir(2, 0));

        assertThat(rejectionOf(2, new MemberCommand.ReplaceDataDir(2, 0))).contains(RequestFailure.MEMBER_NOT_FOUND);
        assertThat(rejectionOf(ServerIds.of(2, 1), new MemberCommand.ReplaceDataDir(2, 1)))
                .isEmpty();
    }

    /** A letter for each member: healthy, just connected, down, unstarted, learner. The ids count from 1. */
    private static List<ClusterMember> cluster(String letters) {
        return IntStream.rangeClosed(1, letters.length())
                .mapToObj(id -> switch (letters.charAt(id - 1)) {
                    case 'u' -> Members.unstarted(id);
                    case 'l' -> Members.learner(id);
                    default -> Members.voter(id);
                })
                .toList();
    }

    private static long connectedForMs(String letters, ClusterMember member) {
        return switch (letters.charAt((int) member.memberId() - 1)) {
            case 'h', 'l' -> 5_000;
            case 'y' -> 4_999;
            case 'j' -> 0;
            default -> PeerStats.NOT_CONNECTED;
        };
    }

    @ParameterizedTest
    @CsvSource({
        "h, false,",
        "ul, false,",
        "hh, false,",
        "hhh, false,",
        "hhhd, false,",
        "hu, false, NOT_ENOUGH_STARTED_MEMBERS",
        "hhul, false, NOT_ENOUGH_STARTED_MEMBERS",
        "hhu, true, UNHEALTHY_CLUSTER",
        "hhdl, false, UNHEALTHY_CLUSTER",
        "hhy, false, UNHEALTHY_CLUSTER"
    })
    void a_member_is_added_only_if_the_present_voters_are_a_quorum_of_the_larger_cluster(
            String letters, boolean isLearner, @Nullable RequestFailure risk) {
        assertThat(ReconfigurationRules.riskOfAdding(
                        cluster(letters), isLearner, member -> connectedForMs(letters, member)))
                .isEqualTo(Optional.ofNullable(risk));
    }

    @ParameterizedTest
    @CsvSource({
        "hh,",
        "hhh,",
        "dhh,",
        "dhd,",
        "ludd,",
        "h, NOT_ENOUGH_STARTED_MEMBERS",
        "hhu, NOT_ENOUGH_STARTED_MEMBERS",
        "hhd, UNHEALTHY_CLUSTER",
        "jhh, UNHEALTHY_CLUSTER"
    })
    void the_first_member_is_removed_only_if_that_leaves_a_quorum_or_it_is_down(
            String letters, @Nullable RequestFailure risk) {
        List<ClusterMember> members = cluster(letters);

        assertThat(ReconfigurationRules.riskOfRemoving(
                        members, members.get(0), member -> connectedForMs(letters, member)))
                .isEqualTo(Optional.ofNullable(risk));
    }

    @ParameterizedTest
    @CsvSource({"hl,", "hul,", "hhul,", "huul, NOT_ENOUGH_STARTED_MEMBERS"})
    void a_learner_is_promoted_only_if_it_and_the_started_voters_are_a_quorum(
            String letters, @Nullable RequestFailure risk) {
        assertThat(ReconfigurationRules.riskOfPromoting(cluster(letters))).isEqualTo(Optional.ofNullable(risk));
    }

    @Test
    void a_learner_is_ready_with_nine_tenths_of_the_committed_log() {
        assertThat(ReconfigurationRules.isLearnerReady(900, 1_000)).isTrue();
        assertThat(ReconfigurationRules.isLearnerReady(899, 1_000)).isFalse();
    }
}
