package dev.binnacle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.feature.MemberCondition;
import dev.binnacle.replication.feature.WaitHistory;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.RequestWaits;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LocalMemberTest {
    private final BareNode node = new BareNode("quota-backend-bytes=1000");
    private final MemberApi member = ServingNode.start(node).member();

    @Test
    void a_member_tells_who_it_is_and_who_leads() {
        node.follow(3);

        assertThat(List.of(member.clusterId(), member.memberId(), member.raftTerm(), member.leaderId()))
                .containsExactly(BareNode.CLUSTER_ID, 1L, 2L, 3L);
    }

    @Test
    void a_member_is_a_learner_from_its_addition_to_its_promotion() {
        assertThat(member.isLearner()).isFalse();

        node.addMembers(List.of(Members.learner(1), Members.voter(2)));
        assertThat(member.isLearner()).isTrue();

        node.apply(new Command.ChangeMembers(new MemberCommand.PromoteMember(1)));
        assertThat(member.isLearner()).isFalse();
    }

    @Test
    void a_new_term_of_the_same_leader_is_no_change_of_the_leader() {
        List<Long> leaders = new ArrayList<>();
        member.onLeaderChange(leaders::add);

        LongStream.of(2, 2, 0, 3).forEach(node::follow);

        assertThat(leaders).containsExactly(2L, 0L, 3L);
    }

    @Test
    void a_hanging_disk_is_a_hindrance() {
        node.context.condition().setDiskHanging(true);
        assertThat(member.hindrance()).isEqualTo("the disk of this member does not respond");

        node.context.condition().setDiskHanging(false);
        assertThat(member.hindrance()).isEmpty();
    }

    @Test
    void a_member_heals_until_its_generation_is_applied_and_promoted() {
        BareNode healing = new BareNode(new FakeEnvironment(), 1);
        healing.start();
        MemberCondition condition = healing.context.condition();
        assertThat(condition.hindrance()).contains("has lost its data");

        healing.addMembers(Members.voters(1, 2));
        assertThat(condition.isHealing()).isTrue();
        healing.apply(new Command.ChangeMembers(new MemberCommand.ReplaceDataDir(1, 0)));
        assertThat(condition.isHealing()).isTrue();
        healing.apply(new Command.ChangeMembers(new MemberCommand.PromoteMember(1)));
        assertThat(condition.isHealing()).isFalse();
    }

    @Test
    void a_write_is_answered_when_it_is_applied_and_then_can_be_read() {
        byte[] put = CommandCodec.encode(BareNode.putOf("key"));
        Outcome<StoreResponse> written =
                node.call(callback -> member.replicator().replicate(put, callback));
        node.commitProposals();
        Outcome<View> read = node.call(member::linearizableView);
        node.serveReads();

        assertThat(written.value().revision()).isEqualTo(2);
        assertThat(read.value().revision()).isEqualTo(2);
        assertThat(member.view().revision()).isEqualTo(2);
    }

    @Test
    void reads_are_counted() {
        member.countRanges(3);
        Outcome<View> read = node.call(member::linearizableView);
        node.failReads(RequestFailure.TIMEOUT);

        assertThat(read.failure()).isEqualTo(RequestFailure.TIMEOUT);
        assertThat(node.metric("etcd_server_slow_read_indexes_total")).isOne();
        assertThat(node.metric("etcd_mvcc_range_total")).isEqualTo(3);
    }

    @Test
    void only_commands_of_authentication_reach_its_listener() {
        Map<AuthCommand, Result> seen = new HashMap<>();
        member.onAuthChange(seen::put);

        node.apply(BareNode.putOf("key"), new AuthCommand.AddRole("reader"));

        assertThat(seen).isEqualTo(Map.of(new AuthCommand.AddRole("reader"), new Result.Done()));
    }

    @Test
    void the_store_is_overloaded_while_its_queue_is_full() {
        assertThat(member.queuedCountMax()).isEqualTo(FakeEnvironment.QUEUED_COUNT_MAX);
        assertThat(member.isStoreOverloaded()).isFalse();

        node.fillStoreQueue();

        assertThat(member.isStoreOverloaded()).isTrue();
    }

    @Test
    void a_member_at_its_quota_reports_the_alarm_with_the_next_write() {
        assertThat(member.alarms()).isEmpty();

        node.database.statedSize = new Size(0, 1_000);
        node.put(1);

        assertThat(member.alarms()).containsExactly(new Alarm(1, Alarm.Kind.NOSPACE));
    }

    @Test
    void maintenance_requests_reach_their_features() {
        node.put(2);
        node.apply(new Command.Compact(3));

        assertThat(node.<Boolean>call(callback -> member.awaitCompaction(3, callback))
                        .value())
                .isTrue();
        assertThat(node.<Boolean>call(callback -> member.moveLeader(2, callback))
                        .failure())
                .isEqualTo(RequestFailure.NOT_LEADER);
    }

    @Test
    void the_waits_of_a_request_are_those_since_it_began() {
        WaitHistory waits = node.context.condition().waits();
        WaitHistory.Progress idle = new WaitHistory.Progress(0, 0, 0, 0, false);
        waits.onTick(node.clock.nowNs(), 0, idle);
        node.clock.skipMs(500);
        waits.onTick(node.clock.nowNs(), TimeUnit.MILLISECONDS.toNanos(300), idle);
        node.clock.skipMs(100);

        assertThat(member.waitsDuring(TimeUnit.MILLISECONDS.toNanos(100))).isEqualTo(RequestWaits.NONE);
        assertThat(member.waitsDuring(TimeUnit.MILLISECONDS.toNanos(250))).isEqualTo(new RequestWaits(0, 0, 0, 150));
        assertThat(member.waitsDuring(TimeUnit.MILLISECONDS.toNanos(600))).isEqualTo(new RequestWaits(0, 0, 0, 300));
    }

    @Test
    void a_listener_hears_when_a_hanging_disk_begins_and_ceases_to_send_clients_away() {
        List<Boolean> heard = new ArrayList<>();
        member.onDiskHang(heard::add);

        List.of(true, true, false).forEach(node.context.condition()::setSendingClientsAway);

        assertThat(heard).containsExactly(true, false);
    }

    @Test
    void a_listener_gets_the_roles_from_before_a_snapshot_and_those_in_it() {
        List<String> roles = new ArrayList<>();
        member.onAuthSnapshot((before, after) ->
                List.of(before, after).forEach(rules -> rules.roles().forEach(role -> roles.add(role.name()))));
        node.apply(new AuthCommand.AddRole("old"));
        MemoryBackend snapshot = new MemoryBackend();
        KeySpace.open(snapshot, StoreConfig.DEFAULT).apply(50, 1, new AuthCommand.AddRole("new"));

        node.install(snapshot);

        assertThat(roles).containsExactly("old", "new");
    }

    @Test
    void a_change_of_roles_with_a_login_goes_to_the_leader_and_not_into_the_log() {
        node.follow(2);
        byte[] change = CommandCodec.encode(new AuthCommand.AddRole("reader"));

        node.<StoreResponse>call(
                callback -> member.authReplicator(new Login("root", "")).replicate(change, callback));

        assertThat(node.transport.takeRequest().receiver()).isEqualTo(2L);
        assertThat(node.takeCommands()).isEmpty();
    }
}
