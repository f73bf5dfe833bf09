package dev.binnacle.replication.serving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.fake.FakeTransport;
import dev.binnacle.replication.fake.FakeTransport.SentRequest;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.lineage.LogPosition;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.ManualExecutor;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.wal.format.WalIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lone member has the name and the URL of m1. */
class LoneMemberTest {
    private final ManualClock clock = new ManualClock();
    private final Replies answers = new Replies();
    private final Callers callers = new Callers();
    private Settings settings = new Settings();
    private DataDirRecord record = recordOf(Origin.EMPTY);
    private Set<Long> removed = Set.of();
    private boolean hasWrites = true;
    private boolean isLeader = true;
    private boolean isOrderConfirmed;
    private ClusterMember self = Members.voter(1);

    private static DataDirRecord recordOf(Origin origin) {
        return DataDirRecord.create(new SplittableRandom(1), 0, origin, List.of());
    }

    private Situation member() {
        Findings files = Findings.of(record, new WalIdentity(9, 1));
        var own = new LocalFacts(settings.config(), files, new PeerAddresses(Optional::of), InitialData.NONE, clock);
        var position = new LogPosition(9, 0, Lineage.UNKNOWN, hasWrites ? 5 : 0, 0, isLeader, isOrderConfirmed);
        return Situation.lone(own, position, new MemberTable(List.of(self), removed));
    }

    private Action action() {
        return answers.decide(member()).action();
    }

    private void answer(long id, String token, List<ClusterMember> members) {
        var sender = new Sender(id, ClusterIds.ofToken(token), Map.of(), null);
        answers.replies.put(Members.peerUrl(id), new ClusterMembers(9, members, 0, sender));
    }

    private void answerAsFormerCluster(long... ids) {
        LongStream.of(ids).forEach(id -> answer(id, "token", Members.voters(1, 2, 3)));
    }

    @Test
    void one_member_of_its_former_cluster_stops_a_member_that_has_begun_empty() {
        answerAsFormerCluster(2);

        assertThat(action()).isEqualTo(Action.STOP);
        hasWrites = false;
        assertThat(action()).isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void a_cluster_with_another_token_or_another_name_at_this_address_is_a_stranger() {
        ClusterMember other = Members.voter(1).published("other", List.of("http://other:2379"));
        answer(2, "another", Members.voters(1, 2, 3));
        answer(3, "token", List.of(other, Members.voter(3), Members.voter(4)));

        assertThat(action()).isEqualTo(Action.SERVE);
        hasWrites = false;
        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @Test
    void a_former_cluster_with_another_id_stops_a_member_only_with_a_majority() {
        for (long id : List.of(2L, 3L)) {
            assertThat(action()).isEqualTo(Action.SERVE);
            var sender = new Sender(id, ClusterIds.ofToken("token"), Map.of(), null);
            answers.replies.put(Members.peerUrl(id), new ClusterMembers(8, Members.voters(1, 2, 3), 0, sender));
        }

        assertThat(action()).isEqualTo(Action.STOP);
    }

    @Test
    void a_cluster_without_writes_stops_no_member_with_data_however_many_members_it_has() {
        settings = new Settings().initialCluster(1, 2, 3);
        for (long id : List.of(2L, 3L)) {
            var sender = new Sender(id, ClusterIds.ofToken("token"), Map.of(), LogPosition.WITHOUT_DATA);
            answers.replies.put(Members.peerUrl(id), new ClusterMembers(9, Members.voters(1, 2, 3), 0, sender));
        }

        assertThat(action()).isEqualTo(Action.SERVE);
        record = recordOf(Origin.RESTORED);
        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @Test
    void a_member_without_writes_serves_if_it_gets_the_flags_of_its_larger_cluster_too_early() {
        hasWrites = false;
        settings = new Settings().initialCluster(1, 2, 3).joining();
        assertThat(action()).isEqualTo(Action.SERVE);

        answer(2, "another", List.of(Members.unstarted(1), Members.voter(2)));
        assertThat(action()).as("once another cluster has added it").isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void beside_a_listed_lone_store_with_data_a_member_stops_if_it_has_writes_and_else_gives_way() {
        settings = new Settings().initialCluster(1, 2).joining();
        var sender = new Sender(
                2, ClusterIds.ofToken("token"), Map.of(), new LogPosition(8, 0, Lineage.UNKNOWN, 5, 0, true));
        answers.replies.put(Members.peerUrl(2), new ClusterMembers(8, Members.voters(2), 0, sender));
        assertThat(action()).isEqualTo(Action.STOP);

        hasWrites = false;

        assertThat(action()).isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void a_member_without_writes_gives_way_to_flags_that_found_a_cluster_or_have_other_urls() {
        hasWrites = false;
        settings = new Settings().initialCluster(1, 2, 3);
        assertThat(action()).isEqualTo(Action.SET_ASIDE);

        settings = settings.joining();
        self = new ClusterMember(7, "default", List.of("http://localhost:2380"), List.of(), false);
        assertThat(action()).isEqualTo(Action.SET_ASIDE);
    }

    @Test
    void a_cluster_that_has_only_added_its_address_stops_no_member_with_writes() {
        answer(2, "token", List.of(Members.unstarted(1), Members.voter(2)));

        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @Test
    void a_cluster_that_knows_this_very_data_dir_is_left_to_the_lineage() {
        var sender = new Sender(2, ClusterIds.ofToken("token"), Map.of(1L, new KnownDataDir(0, record.id())), null);
        answers.replies.put(Members.peerUrl(2), new ClusterMembers(9, Members.voters(1, 2, 3), 0, sender));

        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @Test
    void before_its_first_write_a_restored_member_waits_while_its_former_cluster_has_a_majority() {
        record = recordOf(Origin.RESTORED);
        answerAsFormerCluster(2, 3);
        assertThat(action()).isEqualTo(Action.WAIT);

        answers.replies.remove(Members.peerUrl(3));

        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @Test
    void after_a_restart_a_restored_member_waits_while_any_member_of_that_majority_answers() {
        record = recordOf(Origin.RESTORED);
        answerAsFormerCluster(2, 3);
        record = record.outvotedBy(answers.decide(member()).formerMajority());

        answers.replies.remove(Members.peerUrl(2));
        assertThat(action()).isEqualTo(Action.WAIT);
        assertThat(member().urlsToAsk(1)).containsExactly(Members.peerUrl(2), Members.peerUrl(3));

        answers.replies.remove(Members.peerUrl(3));
        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @Test
    void a_wait_that_begins_with_the_changed_record_outlasts_a_former_member_that_dies_at_that_moment() {
        record = recordOf(Origin.RESTORED);
        Situation running = member();
        answerAsFormerCluster(2, 3);
        DataDirRecord noted = record.outvotedBy(answers.decide(running).formerMajority());

        answers.replies.remove(Members.peerUrl(2));

        assertThat(answers.decide(running.with(Findings.of(noted, new WalIdentity(9, 1))))
                        .action())
                .isEqualTo(Action.WAIT);
    }

    @Test
    void after_its_first_write_a_restored_member_serves_beside_the_former_majority_whatever_its_flags_list() {
        record = recordOf(Origin.RESTORED);
        isOrderConfirmed = true;
        isLeader = false;
        self = new ClusterMember(7, "default", List.of("http://localhost:2380"), List.of(), false);
        settings = new Settings().initialCluster(1, 2, 3);
        assertThat(action()).isEqualTo(Action.SERVE);

        answerAsFormerCluster(2, 3);
        assertThat(action()).as("as a copy, which nobody calls").isEqualTo(Action.SERVE);

        answers.callers.add(Members.peerUrl(2));

        assertThat(action()).isEqualTo(Action.WARN);
        assertThat(answers.decide(member()).explanation()).contains("may have writes that this store lacks");
    }

    @ParameterizedTest
    @CsvSource({"2, true, STOP", "2, false, SERVE", "123, true, STOP", "123, false, SERVE"})
    void a_confirmed_order_stops_only_for_another_one_that_has_never_met_it(
            String ids, boolean isInUse, Action expected) {
        record = recordOf(Origin.RESTORED);
        isOrderConfirmed = true;
        settings = new Settings().initialCluster(1, 2, 3);
        List<ClusterMember> members = ids.chars()
                .mapToObj(digit -> digit == '1' ? Members.unstarted(1) : Members.voter(digit - '0'))
                .toList();
        var position = new LogPosition(8, 7, Lineage.UNKNOWN, 5, 0, true, isInUse);
        members.stream()
                .map(ClusterMember::memberId)
                .filter(id -> id != 1)
                .forEach(id -> answers.replies.put(
                        Members.peerUrl(id),
                        new ClusterMembers(
                                8, members, 7, new Sender(id, ClusterIds.ofToken("token"), Map.of(), position))));

        assertThat(action()).isEqualTo(expected);
    }

    @Test
    void a_confirmed_order_does_not_hold_against_the_cluster_that_has_grown_from_the_same_files() {
        record = recordOf(Origin.RESTORED);
        isOrderConfirmed = true;
        isLeader = false;
        settings = new Settings().initialCluster(1, 2, 3);
        for (long id : List.of(2L, 3L)) {
            var sender =
                    new Sender(id, ClusterIds.ofToken("token"), Map.of(1L, new KnownDataDir(0, record.id())), null);
            answers.replies.put(Members.peerUrl(id), new ClusterMembers(9, Members.voters(1, 2, 3), 0, sender));
        }

        assertThat(action()).isEqualTo(Action.WAIT);
    }

    @Test
    void a_member_that_etcd_has_forced_does_not_stop_for_those_that_it_has_removed() {
        record = recordOf(Origin.EARLIER);
        removed = Set.of(2L, 3L);
        answerAsFormerCluster(2, 3);

        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @Test
    void a_member_that_was_restored_without_its_urls_waits_until_all_listed_members_are_known_to_be_empty() {
        record = recordOf(Origin.RESTORED);
        isLeader = false;
        self = new ClusterMember(7, "default", List.of("http://localhost:2380"), List.of(), false);
        assertThat(action()).as("if it lists nobody").isEqualTo(Action.SERVE);

        settings = new Settings().initialCluster(1, 2);
        assertThat(action()).isEqualTo(Action.WAIT);
        assertThat(answers.decide(member()).explanation()).contains("http://localhost:2380", "list only this member");

        answers.replies.put(Members.peerUrl(2), answers.decide(member()).answerToPeers());
        assertThat(action()).as("beside a twin that waits").isEqualTo(Action.WAIT);

        answers.replies.put(Members.peerUrl(2), ClusterMembers.ofEmptyMember(new Sender(2, 0, Map.of(), null)));
        assertThat(action()).isEqualTo(Action.SERVE);
    }

    @ParameterizedTest
    @CsvSource({"false, false, STOP", "false, true, STOP", "true, false, SERVE", "true, true, STOP"})
    void of_two_lone_stores_of_one_list_the_later_one_stops(boolean leads, boolean doesOtherLead, Action expected) {
        settings = new Settings().initialCluster(1, 2);
        record = recordOf(Origin.RESTORED);
        isLeader = leads;
        var position = new LogPosition(8, 7, Lineage.UNKNOWN, 5, 0, doesOtherLead);
        var sender = new Sender(2, ClusterIds.ofToken("token"), Map.of(), position);
        answers.replies.put(Members.peerUrl(2), new ClusterMembers(8, Members.voters(2), 7, sender));

        assertThat(action()).isEqualTo(expected);
    }

    @Test
    void a_member_that_serves_asks_a_caller_at_once_although_a_listed_member_is_silent() {
        settings = new Settings().initialCluster(1, 4);
        FakeTransport transport = new FakeTransport(clock);
        Worker worker = new Worker(new ManualExecutor(clock), failure -> {});
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        new Survey(this::member, callers, () -> transport, worker, verdict::complete).beginRound();
        assertThat(transport.takeRequests()).map(SentRequest::receiver).containsExactly(Members.peerUrl(4));

        callers.add(List.of(Members.peerUrl(2)));
        clock.advanceMs(250);
        transport
                .takeRequests()
                .getFirst()
                .answer(PeerRpcCodec.MEMBERS, Members.answerOf(9, Members.voters(1, 2, 3), 0));
        clock.settle();

        assertThat(verdict).isCompletedWithValueMatching(found -> found.action() == Action.STOP);
    }

    @Test
    void a_round_that_interrupts_another_still_asks_the_caller_of_that_one() {
        FakeTransport transport = new FakeTransport(clock);
        List<Action> actions = new ArrayList<>();
        Worker worker = new Worker(new ManualExecutor(clock), failure -> {});
        Survey survey =
                new Survey(this::member, callers, () -> transport, worker, found -> actions.add(found.action()));
        survey.beginRound();
        callers.add(List.of(Members.peerUrl(2)));
        clock.advanceMs(250);

        survey.beginRound();

        assertThat(actions).as("only that of the first round").containsExactly(Action.SERVE);
        assertThat(transport.takeRequests())
                .map(SentRequest::receiver)
                .containsExactly(Members.peerUrl(2), Members.peerUrl(2));
    }

    @ParameterizedTest
    @CsvSource({"false, STOP", "true, SERVE"})
    void a_restored_member_that_serves_does_not_stop_for_a_store_that_has_begun_empty(boolean leads, Action expected) {
        settings = new Settings().initialCluster(1, 2);
        record = recordOf(Origin.RESTORED);
        isLeader = leads;
        var sender = new Sender(
                2, ClusterIds.ofToken("token"), Map.of(), new LogPosition(8, 0, Lineage.UNKNOWN, 5, 0, true));
        answers.replies.put(Members.peerUrl(2), new ClusterMembers(8, Members.voters(2), 0, sender));

        assertThat(action()).isEqualTo(expected);
    }
}
