package dev.binnacle.replication.consensus.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.Output.RejectionReason;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.transport.PeerStats;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MembershipChangeQueueTest {
    private static final PeerRequest<byte[], Boolean> CHANGE_REFUSED =
            new PeerRequest<>(9, new PeerRequest.Codec<>(bytes -> bytes, bytes -> bytes), PeerRpcCodec.NOTHING);

    private final AgentWithFakeCore member = new AgentWithFakeCore();
    private final BareReplica node = member.node;

    private Outcome<List<ClusterMember>> remove(long id) {
        return node.call(callback -> member.client.replicateMembershipChange(
                ConfigurationChange.Kind.REMOVE, id, new MemberCommand.RemoveMember(id), callback));
    }

    private void receiveRemoval(long proposerId, long id) {
        byte[] context = ProposalHeader.prepend(proposerId, 77, MemberCodec.encode(new MemberCommand.RemoveMember(id)));
        var change = new ConfigurationChange(ConfigurationChange.Kind.REMOVE, id, context);
        member.offer(new Input.Received(new Message.ForwardedChange(new Message.Header(1, 2, 1), change)));
    }

    private List<ConfigurationChange> proposed() {
        return member.core.inputsOf(Input.ChangeProposed.class).stream()
                .map(Input.ChangeProposed::change)
                .toList();
    }

    private static byte[] refusal(long sequence) {
        return ByteBuffer.allocate(24)
                .putLong(sequence)
                .put("MEMBER_NOT_FOUND".getBytes(UTF_8))
                .array();
    }

    @Test
    void a_change_waits_for_a_leader_and_a_follower_does_not_judge_it() {
        remove(9);
        assertThat(proposed()).isEmpty();

        member.elect(2);

        assertThat(proposed()).map(ConfigurationChange::memberId).containsExactly(9L);
    }

    @Test
    void the_leader_keeps_a_change_out_of_the_log_that_the_state_machine_would_reject() {
        member.elect(1);

        assertThat(remove(9).failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
        assertThat(proposed()).isEmpty();
    }

    @Test
    void the_leader_applies_the_last_change_first_and_names_the_server_of_the_member() {
        long server = ServerIds.of(2, 1);
        member.elect(1);
        member.emit(new Output.MembershipChanged(new Membership(List.of(1L, 3L), List.of(server)), 4));
        remove(2);
        assertThat(proposed()).isEmpty();

        member.emit(new Output.Apply(List.of(AgentWithFakeCore.fourthEntry(1))));
        node.clock.advanceMs(50);

        assertThat(proposed()).map(ConfigurationChange::memberId).containsExactly(server);
    }

    @Test
    void the_leader_checks_a_forwarded_change_and_tells_its_proposer_of_a_refusal() {
        member.elect(1);

        receiveRemoval(2, 3);
        receiveRemoval(2, 9);
        receiveRemoval(ProposalHeader.NO_PROPOSER, 9);

        assertThat(proposed()).map(ConfigurationChange::memberId).containsExactly(3L);
        assertThat(member.core.inputsOf(Input.Received.class)).isEmpty();
        assertThat(node.transport.takeRequest().as(CHANGE_REFUSED)).isEqualTo(refusal(77));
    }

    @Test
    void the_refusal_of_the_leader_reaches_the_client() {
        member.elect(2);
        Outcome<List<ClusterMember>> removed = remove(9);

        byte[] refusal = refusal(ProposalHeader.sequence(proposed().get(0).context()));

        assertThat(node.receive(CHANGE_REFUSED, refusal).value()).isTrue();
        assertThat(removed.failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
    }

    @Test
    void a_change_that_the_core_finds_invalid_fails() {
        member.elect(1);
        Outcome<List<ClusterMember>> removed = remove(2);

        member.emit(new Output.ChangeDropped(proposed().get(0), RejectionReason.INVALID_CHANGE));

        assertThat(removed.failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
    }

    @Test
    void a_change_that_the_core_cannot_take_now_is_repeated_while_its_client_waits() {
        member.elect(1);
        remove(2);
        Output dropped = new Output.ChangeDropped(proposed().get(0), RejectionReason.CHANGE_IN_FLIGHT);

        member.emit(dropped);
        assertThat(proposed()).hasSize(2);

        node.pendingProposals().failAll(RequestFailure.TIMEOUT);
        member.emit(dropped);
        assertThat(proposed()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"CHANGE_IN_FLIGHT", "TRANSFERRING"})
    void a_forwarded_change_is_repeated_until_its_first_deadline(RejectionReason reason) {
        member.elect(1);
        receiveRemoval(2, 3);
        Output dropped = new Output.ChangeDropped(proposed().get(0), reason);

        node.clock.advanceMs(node.context.requestTimeoutNs() / 1_000_000 - 1);
        member.emit(dropped);
        assertThat(proposed()).hasSize(2);

        node.clock.advanceMs(1);
        member.emit(dropped);
        assertThat(proposed()).hasSize(2);
    }

    @Test
    void a_leader_with_a_slow_disk_judges_a_change_only_after_it_has_applied_what_is_committed() {
        member.elect(1);
        member.core.status = new RaftStatus(
                RoleName.LEADER,
                HardState.INITIAL,
                1,
                new RaftStatus.Positions(1, 4, 4, 3),
                Membership.EMPTY,
                Map.of());

        Outcome<List<ClusterMember>> removed = remove(9);
        assertThat(removed.isPending()).isTrue();

        member.emit(new Output.Apply(List.of(AgentWithFakeCore.fourthEntry(1))));
        node.clock.advanceMs(50);
        assertThat(removed.failure()).isEqualTo(RequestFailure.MEMBER_NOT_FOUND);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_change_for_a_leader_without_a_connection_is_kept(boolean isConnected) {
        member.elect(2);
        remove(3);
        node.transport.setConnectedForMs(2, isConnected ? 0 : PeerStats.NOT_CONNECTED);

        member.emit(new Output.Send(new Message.ForwardedChange(
                new Message.Header(1, 1, 2), proposed().get(0))));

        assertThat(node.transport.messages).hasSize(isConnected ? 1 : 0);
        assertThat(proposed()).hasSize(isConnected ? 1 : 2);
    }

    @Test
    void the_number_of_waiting_changes_is_limited() {
        for (int i = 0; i < FakeProcess.QUEUED_COUNT_MAX; i++) {
            assertThat(remove(2).isPending()).isTrue();
        }

        assertThat(remove(2).failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
    }
}
