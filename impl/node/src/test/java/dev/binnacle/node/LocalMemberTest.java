package dev.binnacle.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.feature.MemberCondition;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
}
