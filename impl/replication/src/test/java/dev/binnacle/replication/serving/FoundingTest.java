package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.StartRules;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FoundingTest extends EmptyMemberFixture {
    @Test
    void beside_other_data_a_member_neither_founds_nor_calls_itself_empty_until_that_is_gone() throws Exception {
        otherData = Optional.of("/volume/former");
        CompletableFuture<InitialState> state = startWithAuto();
        for (int round = 0; round < 3; round++) {
            answer(empty(2, 7, ""), empty(3, 8, ""));
            clock.advance(Duration.ofSeconds(2));
        }

        assertThat(state).isNotDone();
        assertThat(answersToPeers)
                .isNotEmpty()
                .allMatch(sender -> sender.dataDirs().isEmpty());
        assertThat(reasons).last().asString().contains("/volume/former on the same volume", "--data-dir");

        otherData = Optional.empty();
        answer(empty(2, 7, ""), empty(3, 8, ""));
        assertThat(state).isCompleted();
    }

    @Test
    void a_member_that_is_to_restore_founds_no_empty_cluster_without_the_state_auto() {
        restoreSource = "/backup.db";
        CompletableFuture<InitialState> state = start(among(1, 2, 3));
        answer();

        assertThatThrownBy(state::join).hasMessageContaining("--initial-restore needs --initial-cluster-state auto");
    }

    @Test
    void with_the_state_new_a_member_founds_no_cluster_while_its_backup_shows_one() {
        ofBackup = Optional.of("the backup holds the data of a cluster");
        CompletableFuture<InitialState> state = start(among(1));
        clock.advance(Duration.ofSeconds(30));

        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("it would found a new cluster, but the backup holds");

        ofBackup = Optional.empty();
        clock.advance(Duration.ofSeconds(11));
        assertThat(state).isCompleted();
    }

    @Test
    void a_backup_that_cannot_be_read_delays_a_founding_until_it_shows_no_cluster() {
        isBackupOff = true;
        CompletableFuture<InitialState> state = start(among(1));
        clock.advance(Duration.ofHours(1));

        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("it cannot use the backup: no such bucket");

        isBackupOff = false;
        clock.advance(Duration.ofSeconds(11));

        assertThat(state).isCompleted();
    }

    @Test
    void with_the_state_new_a_member_founds_no_cluster_beside_other_data() {
        otherData = Optional.of("/volume/default");

        assertThat(start(among(1))).isNotDone();
        assertThat(reasons).last().asString().contains("/volume/default on the same volume");
    }

    @Test
    void a_member_that_lists_only_itself_waits_for_the_cluster_that_has_called_it() {
        callers.add(List.of(Members.peerUrl(2)));
        CompletableFuture<InitialState> state = start(among(1));

        answer();
        assertThat(reasons).last().asString().contains("a cluster has called it, and no longer answers");

        answerAll(Members.answerOf(9, Members.voters(1, 2, 3), 77));
        assertThatThrownBy(state::join).hasMessageContaining("has already been bootstrapped");
    }

    @Test
    void with_the_state_existing_a_founder_of_a_restored_cluster_needs_the_answers_of_all() throws Exception {
        ClusterMembers restored = Members.answerOf(clusterIdOfFlags(), founders(), 77);
        CompletableFuture<InitialState> state = start(among(1, 2, 3).joining());

        answer(restored);
        answer(restored);
        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("it needs an answer from " + Members.peerUrl(3));

        answer(restored, restored);
        assertThat(state).isCompletedWithValueMatching(initial -> initial.restoreId() == 77);
    }

    @Test
    void beside_other_data_a_member_still_joins_its_cluster() throws Exception {
        otherData = Optional.of("/volume/former");
        CompletableFuture<InitialState> state = startWithAuto();
        answer(founderThatKnows(5));

        assertThat(state).isCompleted();
    }

    @Test
    void a_founder_starts_from_its_flags_when_all_others_refuse_the_connection() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));
        List<SentRequest> requests = transport.takeRequests();
        requests.forEach(SentRequest::lose);
        clock.settle();

        assertThat(requests).map(SentRequest::receiver).containsExactly(Members.peerUrl(2), Members.peerUrl(3));
        assertThat(requests).map(SentRequest::timeout).containsOnly(Duration.ofSeconds(5));
        assertThat(state)
                .isCompletedWithValueMatching(initial -> initial.entries().size() == 3);
    }

    @Test
    void a_founder_waits_for_all_answers_and_joins_the_restored_members_of_its_cluster() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));
        List<SentRequest> requests = transport.takeRequests();
        requests.get(0).answer(PeerRpcCodec.MEMBERS, new ClusterMembers(clusterIdOfFlags(), founders()));
        clock.settle();
        assertThat(state).isNotDone();

        requests.get(1).answer(PeerRpcCodec.MEMBERS, Members.answerOf(clusterIdOfFlags(), founders(), 77));
        clock.settle();

        WalIdentity identity =
                InitialState.ofNewCluster(among(1, 2, 3).config()).identity();
        assertThat(state).isCompletedWithValue(new InitialState(identity, founders(), List.of(), 77));
    }

    @Test
    void of_two_restored_clusters_a_founder_joins_the_one_that_does_not_know_it_with_other_files() throws Exception {
        List<ClusterMember> started = founders().stream()
                .map(member -> member.published("started", List.of("http://127.0.0.1:2379")))
                .toList();
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answer(Members.answerOf(clusterIdOfFlags(), started, 55), Members.answerOf(clusterIdOfFlags(), founders(), 77));

        assertThat(state).isCompletedWithValueMatching(initial -> initial.restoreId() == 77);
    }

    @Test
    void a_founder_waits_if_its_flags_describe_another_cluster_than_that_of_its_peers() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answerAll(Members.answerOf(clusterIdOfFlags() + 1, founders(), 77));

        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("--initial-cluster-token");
    }

    @Test
    void a_founder_waits_for_a_cluster_that_does_not_list_it_even_after_that_falls_silent() {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answer(new ClusterMembers(9, Members.voters(2)));
        answer();

        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("etcdctl member add m1");
    }

    @Test
    void a_founder_waits_beside_a_member_that_waits_with_data_even_after_that_falls_silent() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answer(new ClusterMembers(9, List.of(), 0, new Sender(2, 0, Map.of(), null)));
        answer();
        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("waits, and may have the data of one");

        answer(empty(2, 7, ""));
        assertThat(state).isCompleted();
    }

    private static ClusterMember added(int number) {
        return new ClusterMember(number, "", List.of(Members.peerUrl(number).toString()), List.of(), true);
    }

    @Test
    void an_added_member_joins_although_its_state_is_new() {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answer(new ClusterMembers(9, List.of(added(1), Members.voter(2))));

        assertThat(state)
                .isCompletedWithValueMatching(initial -> initial.identity().equals(new WalIdentity(9, 1)));
    }

    @Test
    void a_member_does_not_take_the_id_of_another_one_whose_name_leads_to_its_address() {
        names.put("127.0.0.3", Optional.of("127.0.0.1"));
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answer(new ClusterMembers(9, List.of(added(3), Members.voter(2))));
        answer(new ClusterMembers(9, List.of(added(3), added(1), Members.voter(2))));

        assertThat(state)
                .isCompletedWithValueMatching(initial -> initial.identity().memberId() == 1);
    }

    @Test
    void with_auto_a_cluster_is_founded_when_two_rounds_show_the_same_empty_data_dirs() throws Exception {
        CompletableFuture<InitialState> state = startWithAuto();
        answer(empty(2, 7, ""), empty(3, 9, ""));
        answer(empty(2, 7, ""), empty(3, 11, ""));
        assertThat(state).isNotDone();

        answer(empty(2, 7, ""), empty(3, 11, ""));

        assertThat(state)
                .isCompletedWithValueMatching(initial -> initial.peers()
                        .equals(Map.of(idOf(2), new KnownDataDir(0, 7), idOf(3), new KnownDataDir(0, 11))));
    }

    @Test
    void with_auto_an_answer_counts_for_its_sender_and_not_for_the_url() throws Exception {
        CompletableFuture<InitialState> state = startWithAuto();

        answerAll(empty(2, 7, ""));
        clock.advance(Duration.ofSeconds(1));
        answerAll(empty(2, 7, ""));

        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("it needs an answer from m3,");
    }

    @Test
    void with_auto_members_that_would_restore_different_data_wait() throws Exception {
        CompletableFuture<InitialState> state = startWithAuto();

        answer(empty(2, 7, ""), empty(3, 9, "a backup"));

        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("would found another cluster");
    }

    @Test
    void with_auto_a_member_waits_while_two_clusters_answer() throws Exception {
        CompletableFuture<InitialState> state = startWithAuto();

        answer(founderThatKnows(5), new ClusterMembers(9, Members.voters(1, 3)));

        assertThat(state).isNotDone();
        assertThat(reasons).last().asString().contains("belong to different clusters");
    }

    @Test
    void with_auto_one_founder_that_knows_this_data_dir_is_enough() throws Exception {
        CompletableFuture<InitialState> state = startWithAuto();

        answer(founderThatKnows(5));

        assertThat(state)
                .isCompletedWithValueMatching(initial -> initial.entries().size() == 3);
    }

    @Test
    void a_member_that_is_known_with_another_data_dir_heals_although_it_has_never_published_client_urls()
            throws Exception {
        CompletableFuture<InitialState> state = startWithAuto();

        answer(founderThatKnows(3));

        assertThatThrownBy(() -> state.getNow(null)).hasCauseInstanceOf(DataLostException.class);
    }

    /** A running cluster whose ids follow from one token, while the sender has {@code tokenHash} in its flags. */
    private static ClusterMembers foundedWith(String token, long tokenHash) {
        List<ClusterMember> members = Members.voters(1, 2, 3).stream()
                .map(each -> new ClusterMember(
                        ClusterIds.ofInitialMember(each.peerUrls(), token),
                        each.name(),
                        each.peerUrls(),
                        each.clientUrls(),
                        false))
                .toList();
        long clusterId = ClusterIds.ofCluster(
                members.stream().map(ClusterMember::memberId).toList());
        return new ClusterMembers(
                clusterId, members, 0, new Sender(members.get(1).memberId(), tokenHash, Map.of(), null));
    }

    @Test
    void an_empty_member_with_a_new_token_waits_until_the_former_cluster_is_emptied() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));
        answer(foundedWith("former", ClusterIds.ofToken("former")));
        answer(foundedWith("former", 0));
        assertThat(reasons).hasSize(2).allMatch(reason -> reason.contains("has another --initial-cluster-token"));

        answer(empty(2, 7, ""));

        assertThat(state.getNow(null).identity().clusterId()).isEqualTo(clusterIdOfFlags());
    }

    @Test
    void an_empty_member_heals_if_the_ids_or_its_peer_have_its_token_or_its_state_is_existing() {
        Map.of(
                        foundedWith("token", ClusterIds.ofToken("other")), among(1, 2, 3),
                        foundedWith("of a restore", ClusterIds.ofToken("token")), among(1, 2, 3),
                        foundedWith("former", ClusterIds.ofToken("former")),
                                among(1, 2, 3).joining())
                .forEach((cluster, settings) -> {
                    CompletableFuture<InitialState> state = start(settings);
                    answer(cluster);
                    assertThatThrownBy(() -> state.getNow(null)).hasCauseInstanceOf(DataLostException.class);
                });
    }

    @Test
    void an_emptied_member_never_joins_a_cluster_that_knows_it_although_a_restored_one_keeps_it_from_healing() {
        CompletableFuture<InitialState> state = start(among(1, 2, 3).joining());

        List<SentRequest> requests = transport.takeRequests();
        requests.get(1).answer(PeerRpcCodec.MEMBERS, Members.answerOf(8, Members.voters(3), 77));
        requests.get(0).answer(PeerRpcCodec.MEMBERS, Members.answerOf(9, Members.voters(1, 2, 3), 0));
        clock.settle();

        assertThatThrownBy(() -> state.getNow(null)).hasMessageContaining("member count is unequal");
    }

    @Test
    void a_restored_founder_asks_nobody() throws Exception {
        files = findings(StartRules.RecordState.RESTORED, StartRules.PartState.INTACT, recordOf(Origin.RESTORED, 0));

        assertThat(start(among(1, 2, 3))).isCompleted();
        assertThat(transport.takeRequests()).isEmpty();
    }

    @Test
    void an_empty_member_that_has_run_before_learns_that_it_has_lost_its_data() throws Exception {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answerAll(Members.answerOf(9, Members.voters(1, 2, 3), 0));

        assertThatThrownBy(() -> state.getNow(null))
                .cause()
                .hasMessageContaining("has already been bootstrapped")
                .isInstanceOfSatisfying(
                        DataLostException.class,
                        loss -> assertThat(loss.witnesses()).containsExactly(Members.peerUrl(2)));
    }

    @Test
    void a_member_that_has_joined_a_restored_cluster_never_founds_one() throws Exception {
        files = findings(StartRules.RecordState.IN_USE, StartRules.PartState.INTACT, recordOf(Origin.EMPTY, 77));
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        answerAll(Members.answerOf(9, Members.voters(1, 2, 3), 77));

        assertThat(state)
                .isCompletedWithValueMatching(initial -> initial.identity().clusterId() == 9);
    }

    @Test
    void a_founder_asks_three_times_if_its_requests_time_out() {
        CompletableFuture<InitialState> state = start(among(1, 2, 3));

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(state).isNotDone();
            clock.advance(Duration.ofSeconds(5));
            transport.takeRequests().forEach(SentRequest::lose);
            clock.settle();
        }

        assertThat(state).isCompleted();
    }
}
