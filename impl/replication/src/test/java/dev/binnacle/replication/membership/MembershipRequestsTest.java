package dev.binnacle.replication.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberAddResult;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipRequestsTest {
    private static final List<String> NEW_URLS = List.of("http://127.0.0.9:2380");
    private static final String SUCCESSES = "etcd_server_learner_promote_successes";

    private BareReplica node;
    private MembershipRequests requests;

    @BeforeEach
    void leadThreeVotersAndOneLearner() {
        start(true, List.of(Members.voter(1), Members.voter(2), Members.voter(3), Members.learner(4)));
        node.transport.connect(2, 3, 4);
    }

    private void start(boolean isStrict, List<ClusterMember> members) {
        node = new BareReplica(new Settings().checkingReconfiguration(isStrict));
        requests = new MembershipRequests(node.context);
        node.start();
        node.addMembers(members);
        node.lead();
    }

    private Outcome<MemberAddResult> add(List<String> urls, boolean isLearner) {
        return node.call(callback -> requests.addMember(urls, isLearner, callback));
    }

    private Outcome<List<ClusterMember>> remove(long id) {
        return node.call(callback -> requests.removeMember(id, callback));
    }

    private Outcome<List<ClusterMember>> promote(long id) {
        return node.call(callback -> requests.promoteMember(id, callback));
    }

    private long failureCount() {
        LongAdder sum = new LongAdder();
        requests.forEachPromotionFailure((failure, count) -> sum.add(count));
        return sum.sum();
    }

    private List<ConfigurationChange.Kind> proposedKinds() {
        return node.inbox.changes.stream().map(ConfigurationChange::kind).toList();
    }

    @ParameterizedTest
    @CsvSource({"false, ADD_VOTER", "true, ADD_LEARNER"})
    void an_added_member_gets_its_id_from_its_urls_and_the_time(boolean isLearner, ConfigurationChange.Kind kind) {
        long id = ClusterIds.ofAddedMember(NEW_URLS, TimeUnit.MILLISECONDS.toSeconds(node.clock.wallTimeMs()));

        Outcome<MemberAddResult> added = add(NEW_URLS, isLearner);
        assertThat(proposedKinds()).containsExactly(kind);
        node.commitProposals();

        assertThat(added.value().member()).isEqualTo(new ClusterMember(id, "", NEW_URLS, List.of(), isLearner));
        assertThat(added.value().members()).hasSize(5).contains(added.value().member());
    }

    @Test
    void a_removal_is_answered_with_the_remaining_members() {
        Outcome<List<ClusterMember>> removed = remove(2);
        assertThat(proposedKinds()).containsExactly(ConfigurationChange.Kind.REMOVE);
        node.commitProposals();

        assertThat(removed.value()).map(ClusterMember::memberId).containsExactly(1L, 3L, 4L);
        assertThat(remove(2).failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
    }

    @Test
    void a_member_reports_its_own_removal_only_when_another_knows_of_it() {
        Outcome<List<ClusterMember>> removed = remove(1);
        node.commitProposals();
        assertThat(removed.isPending()).isTrue();

        requests.onRemovalConfirmed();

        assertThat(removed.value()).map(ClusterMember::memberId).containsExactly(2L, 3L, 4L);
    }

    @Test
    void an_update_is_answered_with_the_new_urls() {
        Outcome<List<ClusterMember>> updated = node.call(callback -> requests.updateMember(2, NEW_URLS, callback));
        node.commitProposals();

        assertThat(updated.value()).contains(Members.voter(2).withPeerUrls(NEW_URLS));
    }

    @Test
    void a_voter_that_is_down_prevents_changes_that_would_need_it() {
        node.transport.disconnect(3);

        assertThat(add(NEW_URLS, false).failure()).isEqualTo(RequestFailure.UNHEALTHY_CLUSTER);
        assertThat(remove(2).failure()).isEqualTo(RequestFailure.UNHEALTHY_CLUSTER);
        assertThat(node.inbox.changes).isEmpty();
    }

    @Test
    void a_voter_to_which_there_has_never_been_a_connection_counts_as_down() {
        start(true, Members.voters(1, 2, 3));

        assertThat(add(NEW_URLS, false).failure()).isEqualTo(RequestFailure.UNHEALTHY_CLUSTER);
        assertThat(remove(3).isPending()).isTrue();
    }

    @Test
    void without_the_strict_check_risky_changes_are_proposed() {
        start(false, List.of(Members.voter(1), Members.unstarted(2), Members.unstarted(3), Members.learner(4)));

        add(NEW_URLS, false);
        remove(2);
        promote(4);

        assertThat(node.inbox.changes).hasSize(3);
    }

    @Test
    void the_refusals_of_the_state_machine_reach_the_client() {
        Outcome<MemberAddResult> takenUrl = add(Members.voter(2).peerUrls(), false);
        add(NEW_URLS, false);
        Outcome<MemberAddResult> sameId = add(NEW_URLS, false);
        Outcome<List<ClusterMember>> unknown = node.call(callback -> requests.updateMember(9, NEW_URLS, callback));
        promote(4);
        Outcome<List<ClusterMember>> promotedTwice = promote(4);

        node.commitProposals();

        assertThat(takenUrl.failure()).isEqualTo(RequestFailure.PEER_URL_EXISTS);
        assertThat(sameId.failure()).isEqualTo(RequestFailure.MEMBER_ID_EXISTS);
        assertThat(unknown.failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
        assertThat(promotedTwice.failure()).isEqualTo(RequestFailure.MEMBER_NOT_LEARNER);
    }

    @Test
    void the_timeout_of_a_change_reaches_the_client() {
        Outcome<MemberAddResult> added = add(NEW_URLS, false);

        node.pendingProposals().failAll(RequestFailure.TIMEOUT);

        assertThat(added.failure()).isEqualTo(RequestFailure.TIMEOUT);
    }

    @Test
    void a_learner_that_has_caught_up_is_promoted_and_counted() {
        node.setProgress(1, 100, Map.of(4L, 90L));

        Outcome<List<ClusterMember>> promoted = promote(4);
        assertThat(proposedKinds()).containsExactly(ConfigurationChange.Kind.PROMOTE);
        node.commitProposals();

        assertThat(promoted.value()).isEqualTo(Members.voters(1, 2, 3, 4));
        assertThat(node.metric(SUCCESSES)).isOne();
        assertThat(failureCount()).isZero();
    }

    @Test
    void the_promotion_of_a_voter_or_a_stranger_is_refused_and_counted() {
        assertThat(promote(2).failure()).isEqualTo(RequestFailure.MEMBER_NOT_LEARNER);
        assertThat(promote(9).failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
        assertThat(node.metric(SUCCESSES)).isZero();
        assertThat(failureCount()).isEqualTo(2);
    }

    @Test
    void a_promotion_that_would_cost_the_quorum_is_refused() {
        start(true, List.of(Members.voter(1), Members.unstarted(2), Members.unstarted(3), Members.learner(4)));

        assertThat(promote(4).failure()).isEqualTo(RequestFailure.NOT_ENOUGH_STARTED_MEMBERS);
    }

    @Test
    void a_promotion_waits_for_a_connected_learner_to_catch_up() {
        node.setProgress(1, 100, Map.of(4L, 89L));
        Outcome<List<ClusterMember>> promoted = promote(4);
        node.clock.advanceMs(500);
        assertThat(node.inbox.changes).isEmpty();

        node.setProgress(1, 100, Map.of(4L, 90L));
        node.clock.advanceMs(10);
        node.commitProposals();

        assertThat(promoted.value()).contains(Members.voter(4));
    }

    @Test
    void a_promotion_waits_for_one_second_at_most() {
        node.setProgress(1, 100, Map.of());
        Outcome<List<ClusterMember>> first = promote(4);
        node.clock.advanceMs(100);
        Outcome<List<ClusterMember>> second = promote(4);

        node.clock.advanceMs(999);
        assertThat(first.failure()).isEqualTo(RequestFailure.LEARNER_NOT_READY);
        assertThat(second.isPending()).isTrue();

        node.clock.advanceMs(1);
        assertThat(second.failure()).isEqualTo(RequestFailure.LEARNER_NOT_READY);
    }

    @Test
    void a_waiting_promotion_ends_once_also_if_the_consensus_thread_is_stalled() {
        node.setProgress(1, 100, Map.of());
        Outcome<List<ClusterMember>> promoted = promote(4);

        node.environment.thread("consensus").stall();
        node.clock.advanceMs(1_000);
        assertThat(promoted.failure()).isEqualTo(RequestFailure.LEARNER_NOT_READY);

        node.environment.thread("consensus").resume();
        node.clock.settle();
        assertThat(failureCount()).isOne();
    }

    @Test
    void a_promotion_does_not_wait_for_a_learner_that_is_down() {
        node.setProgress(1, 100, Map.of());
        node.transport.disconnect(4);

        assertThat(promote(4).failure()).isEqualTo(RequestFailure.LEARNER_NOT_READY);
    }

    @Test
    void sixteen_promotions_wait_at_most() {
        node.setProgress(1, 100, Map.of());
        for (int i = 0; i < 16; i++) {
            assertThat(promote(4).isPending()).isTrue();
        }

        assertThat(promote(4).failure()).isEqualTo(RequestFailure.LEARNER_NOT_READY);
    }

    @Test
    void a_follower_lets_the_leader_promote() {
        node.follow(2);

        Outcome<List<ClusterMember>> promoted = promote(4);
        SentRequest request = node.transport.takeRequest();
        request.answer(MembershipRequests.PROMOTE, new ClusterMembers(1, Members.voters(1, 2, 3, 4)));

        assertThat(request.receiver()).isEqualTo(2L);
        assertThat(request.as(MembershipRequests.PROMOTE)).isEqualTo(4);
        assertThat(promoted.value()).isEqualTo(Members.voters(1, 2, 3, 4));
    }

    @Test
    void the_leader_promotes_for_a_follower() {
        Outcome<ClusterMembers> promoted = node.receive(MembershipRequests.PROMOTE, 4L);
        node.commitProposals();

        assertThat(promoted.value()).isEqualTo(new ClusterMembers(BareReplica.CLUSTER_ID, Members.voters(1, 2, 3, 4)));
    }

    @Test
    void a_former_leader_does_not_promote_and_counts_no_failure() {
        node.follow(2);

        assertThat(node.receive(MembershipRequests.PROMOTE, 4L).failure()).isEqualTo(RequestFailure.LEADER_CHANGED);
        assertThat(failureCount()).isZero();
    }
}
