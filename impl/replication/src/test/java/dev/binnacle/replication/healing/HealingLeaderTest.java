package dev.binnacle.replication.healing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.IdAndFlag;
import dev.binnacle.replication.peer.PeerRpcCodec.NewGeneration;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.transport.PeerHttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 leads, member 2 is connected, and member 3 has lost its data. */
class HealingLeaderTest {
    private static final long RESTORE_ID = 77;

    private final BareReplica node = new BareReplica();
    private final List<DataLostException> losses = new ArrayList<>();
    private final PeerAdmission admission = new PeerAdmission(
            new DataDirRecord(
                    0x11,
                    0,
                    Origin.EMPTY,
                    RESTORE_ID,
                    DataDirRecord.Stage.COMPLETE,
                    0,
                    new TreeMap<>(),
                    List.of(),
                    Map.of()),
            bytes -> {},
            Members.peerUrl(1),
            () -> node.applied().members(),
            () -> false,
            losses::add);
    private final PeerGate gate = new PeerGate(
            node.context,
            admission,
            node.context.newWorker("files"),
            () -> true,
            () -> {},
            path -> PeerHttpResponse.text(404, ""));

    @BeforeEach
    void start() {
        node.start();
        node.addMembers(Members.voters(1, 2, 3));
        node.lead();
        node.transport.connect(2);
    }

    private Outcome<NewGeneration> replace(long memberId, boolean isKnownToOther) {
        return node.receive(PeerRpcCodec.REPLACE_DATA_DIR, new IdAndFlag(memberId, isKnownToOther));
    }

    private boolean meet(long memberId, long dataDirId, long restoreId) {
        KnownDataDir unknown = new KnownDataDir(0, 0);
        String url = Members.peerUrl(memberId).toString();
        var introduction = new Introduction(
                new KnownDataDir(0, dataDirId),
                false,
                unknown,
                false,
                url,
                restoreId,
                new Release("9.1.0", "1a2b3c4d"),
                Lineage.UNKNOWN);
        return gate.admits(memberId, introduction.encode());
    }

    @Test
    void a_member_names_its_cluster_with_the_restore_id_and_the_data_dirs() {
        List<ClusterMember> members = Members.voters(1, 2, 3);

        ClusterMembers reply = node.receive(PeerRpcCodec.MEMBERS, true).value();
        assertThat(reply).isEqualTo(new ClusterMembers(BareReplica.CLUSTER_ID, members, RESTORE_ID, reply.sender()));
        assertThat(reply.sender().memberId()).isEqualTo(1);
        assertThat(reply.sender().dataDirs()).containsKey(1L);
    }

    @Test
    void a_member_gets_its_next_generation_after_a_read_has_shown_a_quorum() {
        Outcome<NewGeneration> replaced = replace(3, false);
        assertThat(node.inbox.changes).isEmpty();

        node.serveReads();
        assertThat(node.inbox.changes).map(ConfigurationChange::kind).containsExactly(ConfigurationChange.Kind.REPLACE);
        node.commitProposals();

        assertThat(replaced.value().generation()).isOne();
        assertThat(replaced.value().cluster().members()).contains(Members.learner(3));
    }

    @Test
    void without_a_quorum_no_replacement_enters_the_log() {
        Outcome<NewGeneration> replaced = replace(3, false);

        node.failReads(RequestFailure.LEADER_CHANGED);

        assertThat(replaced.failure()).isEqualTo(RequestFailure.LEADER_CHANGED);
        assertThat(node.inbox.changes).isEmpty();
    }

    @Test
    void a_replacement_that_is_not_applied_has_an_unknown_outcome() {
        Outcome<NewGeneration> replaced = replace(3, false);
        node.serveReads();

        node.pendingProposals().failAll(RequestFailure.MEMBER_NOT_FOUND);

        assertThat(replaced.failure()).isEqualTo(RequestFailure.TIMEOUT);
    }

    @Test
    void only_a_member_that_has_run_is_replaced() {
        node.addMembers(List.of(Members.unstarted(4)));

        assertThat(replace(9, true).failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
        assertThat(replace(4, false).failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
        assertThat(replace(4, true).isPending()).as("another member has met it").isTrue();
        assertThat(meet(4, 0x41, RESTORE_ID)).isTrue();
        assertThat(replace(4, false).isPending()).as("this member has met it").isTrue();
    }

    @Test
    void a_follower_replaces_nobody() {
        node.follow(2);

        assertThat(replace(3, false).failure()).isEqualTo(RequestFailure.NOT_LEADER);
    }

    @Test
    void a_member_that_still_runs_is_not_replaced() {
        assertThat(replace(1, false).failure()).isEqualTo(PeerRpcCodec.ALREADY_RUNNING);
        assertThat(replace(2, false).failure()).isEqualTo(PeerRpcCodec.ALREADY_RUNNING);
    }

    @Test
    void a_member_whose_addition_is_not_applied_yet_gets_a_connection_if_it_is_admitted() {
        assertThat(meet(2, 0x21, RESTORE_ID)).isTrue();
        assertThat(meet(8, 0x81, RESTORE_ID + 1)).isFalse();
        assertThat(meet(9, 0x91, RESTORE_ID)).isTrue();

        assertThat(node.transport.addresses).isEqualTo(Map.of(9L, List.of(Members.peerUrl(9))));
    }

    @Test
    void a_member_introduces_itself_with_what_it_knows_of_the_other() {
        meet(2, 0x21, RESTORE_ID);

        assertThat(Introduction.decode(gate.introductionFor(2)))
                .contains(new Introduction(
                        new KnownDataDir(0, 0x11),
                        false,
                        new KnownDataDir(0, 0x21),
                        true,
                        "http://127.0.0.1:2380",
                        RESTORE_ID,
                        Release.CURRENT,
                        Lineage.UNKNOWN));
    }

    @Test
    void a_message_for_its_next_generation_tells_a_member_once_that_it_was_replaced() {
        gate.onMessage(new Message.TimeoutNow(new Message.Header(1, 2, 1)));
        gate.onMessage(new Message.TimeoutNow(new Message.Header(1, 2, ServerIds.of(2, 1))));
        assertThat(losses).isEmpty();

        gate.onMessage(new Message.TimeoutNow(new Message.Header(1, 2, ServerIds.of(1, 1))));
        gate.onMessage(new Message.TimeoutNow(new Message.Header(1, 2, ServerIds.of(1, 1))));

        assertThat(losses).hasSize(1);
        assertThat(meet(2, 0x21, RESTORE_ID)).isFalse();
    }

    @Test
    void a_healing_member_is_promoted_when_it_has_what_was_committed_at_the_previous_check() {
        node.changeMembers(new MemberCommand.ReplaceDataDir(3, 0));
        node.setProgress(1, 4, Map.of(2L, 4L, 3L, 3L));
        node.clock.advanceMs(1_000);
        assertThat(node.inbox.changes).isEmpty();

        node.applyCommands(5);
        node.setProgress(1, 9, Map.of(2L, 9L, 3L, 4L));
        node.clock.advanceMs(100);
        assertThat(node.inbox.changes).map(ConfigurationChange::memberId).containsExactly(3L);

        node.commitProposals();
        assertThat(node.applied().members()).noneMatch(ClusterMember::isLearner);
    }

    @Test
    void one_promotion_at_a_time_is_proposed_and_one_that_fails_is_repeated() {
        node.changeMembers(new MemberCommand.ReplaceDataDir(3, 0));
        node.setProgress(1, 4, Map.of(3L, 4L));
        node.clock.advanceMs(1_000);
        assertThat(node.inbox.changes).hasSize(1);

        node.pendingProposals().failAll(RequestFailure.TIMEOUT);
        node.clock.advanceMs(1_000);

        assertThat(node.inbox.changes).hasSize(2);
    }

    @Test
    void a_former_leader_promotes_nobody() {
        node.changeMembers(new MemberCommand.ReplaceDataDir(3, 0));
        node.setProgress(1, 4, Map.of(3L, 4L));

        node.follow(2);
        node.clock.advanceMs(1_000);

        assertThat(node.inbox.changes).isEmpty();
    }

    @Test
    void a_later_healing_waits_for_a_check_of_its_own() {
        node.changeMembers(new MemberCommand.ReplaceDataDir(3, 0), new MemberCommand.PromoteMember(3));
        node.clock.advanceMs(1_000);
        node.changeMembers(new MemberCommand.ReplaceDataDir(3, 1));
        node.changeMembers(new MemberCommand.PromoteMember(3));
        node.clock.advanceMs(1_050);
        node.setProgress(1, 7, Map.of(2L, 99L));

        node.changeMembers(new MemberCommand.ReplaceDataDir(2, 0));
        node.applyCommands(1);
        node.clock.advanceMs(99);
        assertThat(node.inbox.changes).isEmpty();
        node.clock.advanceMs(1);
        assertThat(node.inbox.changes).map(ConfigurationChange::memberId).containsExactly(2L);
    }

    @Test
    void the_urls_of_the_other_members_are_stored_in_the_data_dir() {
        admission.recordRun(1, Members.voters(1, 2, 3), false);
        node.clock.settle();

        assertThat(admission.record().peerUrls()).containsExactly(Members.peerUrl(2), Members.peerUrl(3));
    }

    @Test
    void the_log_is_checked_in_steps_of_a_second_with_five_seconds_between_two_passes() {
        new PeriodicLogCheck(node.log, node.context.timers().on(node.context.newWorker("files"))).start();
        node.log.isPassComplete = false;
        node.clock.advanceMs(4_999);
        assertThat(node.log.calls).isEmpty();
        node.clock.advanceMs(1_001);
        assertThat(node.log.calls).hasSize(2);

        node.log.isPassComplete = true;
        node.clock.advanceMs(5_999);
        assertThat(node.log.calls).hasSize(3);

        node.log.isUnreadable = true;
        node.clock.advanceMs(5_001);
        assertThat(node.log.calls).hasSize(5);
    }
}
