package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.Output.RejectionReason;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.FollowerTerm;
import dev.binnacle.replication.fake.FakeCore;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The way of writes and reads from the {@code ConsensusClient} to the core and back. */
class ClientRequestsTest {
    private static final PeerRequest<List<Long>, Boolean> PROPOSALS_REFUSED =
            new PeerRequest<>(6, PeerRpcCodec.LONGS, PeerRpcCodec.NOTHING);
    private static final byte[] COMMAND = {7};
    private static final MemberCommand REMOVAL = new MemberCommand.RemoveMember(2);

    private final AgentWithFakeCore member = new AgentWithFakeCore();
    private final BareReplica node = member.node;
    private final FakeCore core = member.core;

    private Outcome<Long> write() {
        return node.call(callback -> member.client.replicate(COMMAND, callback));
    }

    private Outcome<AppliedState> read() {
        return node.call(member.client::read);
    }

    private List<byte[]> proposed() {
        return core.inputsOf(Input.Proposed.class).stream()
                .flatMap(batch -> batch.payloads().stream())
                .toList();
    }

    @Test
    void a_leader_appends_no_write_before_it_has_committed_its_first_entry() {
        member.elect(1);
        showToLineage(new Output.Transition(RoleName.CANDIDATE, RoleName.LEADER, 1, 1, "test"));

        write();
        List<byte[]> beforeCommit = proposed();
        showToLineage(new Output.Persist(1, new HardState(1, 1, 1), List.of()));
        member.emit();

        assertThat(beforeCommit).isEmpty();
        assertThat(proposed()).hasSize(1);
    }

    private void showToLineage(Output output) {
        FakeCore shown = new FakeCore();
        shown.outputs.add(output);
        node.context.lineage().observing(shown).step(new Input.SnapshotUnavailable(0), each -> {});
    }

    @Test
    void an_overloaded_member_refuses_at_once_and_forgets_the_request() {
        node.environment.thread("consensus").stall();
        node.fillInbox();
        AtomicInteger statusCount = new AtomicInteger();

        member.client.withCurrentStatus(statusCount::incrementAndGet);
        Outcome<List<ClusterMember>> change = node.call(callback ->
                member.client.replicateMembershipChange(ConfigurationChange.Kind.REMOVE, 2, REMOVAL, callback));

        assertThat(List.of(write().failure(), read().failure(), change.failure()))
                .containsOnly(RequestFailure.TOO_MANY_REQUESTS);
        assertThat(statusCount).hasValue(1);
        assertThat(node.pendingProposals().count()).isZero();
    }

    @Test
    void the_inbox_tells_whether_it_has_taken_an_item() {
        ConsensusInbox inbox = node.context.inbox();
        assertThat(List.of(inbox.offerStatusRequest(() -> {}), inbox.offerProposalInTerm(1, new byte[0])))
                .containsOnly(true);

        node.fillInbox();

        assertThat(List.of(inbox.offerStatusRequest(() -> {}), inbox.offerProposalInTerm(1, new byte[0])))
                .containsOnly(false);
    }

    @Test
    void a_member_whose_store_is_too_many_entries_behind_refuses_writes() {
        node.context.state().advanceCommitIndex(3 + FakeProcess.QUEUED_COUNT_MAX);
        assertThat(write().isPending()).isTrue();

        node.context.state().advanceCommitIndex(4 + FakeProcess.QUEUED_COUNT_MAX);
        Outcome<List<ClusterMember>> change = node.call(callback ->
                member.client.replicateMembershipChange(ConfigurationChange.Kind.REMOVE, 2, REMOVAL, callback));
        member.elect(2);

        assertThat(List.of(write().failure(), change.failure())).containsOnly(RequestFailure.TOO_MANY_REQUESTS);
        assertThat(proposed()).hasSize(1);
        assertThat(core.inputsOf(Input.ChangeProposed.class)).isEmpty();
    }

    @Test
    void twice_as_many_writes_as_a_queue_holds_may_be_pending_and_wait_for_a_leader() {
        List<Outcome<Long>> writes = Stream.generate(this::write)
                .limit(2L * FakeProcess.QUEUED_COUNT_MAX)
                .toList();

        member.emit(new Output.ProposalsDropped(proposed(), RejectionReason.NO_LEADER));

        assertThat(writes).allMatch(Outcome::isPending);
        assertThat(write().failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
    }

    /** So an entry from before a restart is not taken for a new proposal. */
    @Test
    void sequence_numbers_begin_at_the_random_number_of_the_start() {
        write();

        assertThat(ProposalHeader.sequence(proposed().get(0)))
                .isEqualTo(core.seed >>> 2)
                .isNotZero();
    }

    @Test
    void a_request_of_a_follower_needs_a_round_only_if_the_core_does_not_confirm_it() {
        core.confirmedIndexes.put(new FollowerTerm(2, 5), 3L);

        Outcome<AppliedState> confirmed =
                node.call(callback -> member.client.readFor(new FollowerTerm(2, 5), callback));
        assertThat(confirmed.value().index()).isEqualTo(3);
        assertThat(core.inputsOf(Input.ReadRequested.class)).isEmpty();

        Outcome<AppliedState> other = node.call(callback -> member.client.readFor(new FollowerTerm(2, 4), callback));
        assertThat(other.isPending()).isTrue();
        assertThat(core.inputsOf(Input.ReadRequested.class)).hasSize(1);
    }

    @Test
    void a_request_that_its_follower_has_confirmed_waits_until_its_index_is_published() {
        core.confirmedIndexes.put(new FollowerTerm(2, 5), 4L);

        Outcome<AppliedState> read = node.call(callback -> member.client.readFor(new FollowerTerm(2, 5), callback));
        assertThat(read.isPending()).isTrue();

        member.emit(new Output.Apply(List.of(AgentWithFakeCore.fourthEntry(1))));
        assertThat(read.value().index()).isEqualTo(4);
    }

    @Test
    void a_write_and_a_read_time_out_after_the_request_timeout() {
        member.elect(2);
        Outcome<Long> written = write();
        Outcome<AppliedState> read = read();

        node.clock.advanceMs(BareReplica.REQUEST_TIMEOUT_MS - 1);
        assertThat(written.isPending() && read.isPending()).isTrue();
        node.clock.advanceMs(1);
        assertThat(List.of(written.failure(), read.failure())).containsOnly(RequestFailure.TIMEOUT);
    }

    @Test
    void a_write_that_has_never_found_a_leader_says_so() {
        Outcome<Long> written = write();

        member.emit(new Output.ProposalsDropped(proposed(), RejectionReason.NO_LEADER));
        node.clock.advanceMs(BareReplica.REQUEST_TIMEOUT_MS);

        assertThat(written.failure()).isEqualTo(RequestFailure.TIMEOUT_WITHOUT_LEADER);
        assertThat(proposed()).hasSize(1);
    }

    @Test
    void a_write_of_a_former_term_fails_soon_after_an_entry_of_the_new_one() {
        Outcome<Long> written = write();

        member.emit(new Output.Apply(List.of(new Entry(4, 5, EntryKind.NOOP, new byte[0]))));
        node.clock.advanceMs(1_250);

        assertThat(written.failure()).isEqualTo(RequestFailure.TIMEOUT_LEADER_LOST);
    }

    @Test
    void writes_and_reads_that_wait_go_to_the_core_as_soon_as_there_is_a_leader() {
        write();
        read();
        member.emit(
                new Output.ProposalsDropped(proposed(), RejectionReason.NO_LEADER),
                new Output.ReadFailed(1, RejectionReason.NO_LEADER));
        member.elect(0);
        assertThat(proposed()).hasSize(1);

        member.elect(2);

        assertThat(proposed()).hasSize(2);
        assertThat(core.inputs).endsWith(new Input.ReadRequested(2));
    }

    @Test
    void writes_for_a_leader_without_a_connection_are_tried_again_at_the_next_tick() {
        member.elect(2);
        write();
        Message forwarded = new Message.ForwardedProposals(new Message.Header(1, 1, 2), proposed());
        node.transport.disconnect(2);

        member.emit(new Output.Send(forwarded));
        assertThat(node.transport.messages).isEmpty();
        node.clock.advanceMs(50);
        assertThat(proposed()).hasSize(2);

        node.transport.connect(2);
        member.emit(new Output.Send(forwarded));
        assertThat(node.transport.messages).containsExactly(forwarded);
    }

    @Test
    void an_overloaded_leader_refuses_its_own_writes_and_tells_the_proposers_of_the_others() {
        Outcome<Long> written = write();
        byte[] forwarded = ProposalHeader.prepend(2, 77, new byte[0]);

        member.emit(new Output.ProposalsDropped(List.of(proposed().get(0), forwarded), RejectionReason.OVERLOADED));

        assertThat(written.failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
        assertThat(node.transport.takeRequest().as(PROPOSALS_REFUSED)).containsExactly(77L);
    }

    @Test
    void the_refusal_of_an_overloaded_leader_reaches_the_client() {
        Outcome<Long> written = write();

        Outcome<Boolean> reply = node.receive(
                PROPOSALS_REFUSED, List.of(ProposalHeader.sequence(proposed().get(0))));

        assertThat(reply.value()).isTrue();
        assertThat(written.failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
    }

    @Test
    void a_command_of_one_leadership_is_dropped_in_any_other() {
        member.elect(1);

        member.client.proposeOnceInTerm(1, COMMAND);
        member.client.proposeOnceInTerm(2, new byte[] {8});
        node.clock.settle();

        assertThat(proposed()).containsExactly(ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, COMMAND));
    }

    @Test
    void a_read_is_served_when_its_index_is_applied() {
        Outcome<AppliedState> applied = read();
        Outcome<AppliedState> ahead = read();

        member.emit(new Output.ServeRead(1, 3), new Output.ServeRead(2, 4), new Output.ServeRead(2, 4));
        assertThat(applied.value().index()).isEqualTo(3);
        assertThat(ahead.isPending()).isTrue();

        member.emit(new Output.Apply(List.of(AgentWithFakeCore.fourthEntry(1))));
        assertThat(ahead.value().index()).isEqualTo(4);
    }

    @Test
    void a_read_without_a_result_is_repeated_after_half_a_second() {
        read();

        node.clock.advanceMs(499);
        assertThat(core.inputsOf(Input.ReadRequested.class)).hasSize(1);
        node.clock.advanceMs(1);
        assertThat(core.inputsOf(Input.ReadRequested.class)).hasSize(2);
    }

    @Test
    void a_read_fails_when_the_leader_changes_or_the_member_stops() {
        Outcome<AppliedState> first = read();
        Outcome<AppliedState> second = read();

        member.emit(new Output.ReadFailed(1, RejectionReason.LEADER_CHANGED));
        member.agent.onClose();

        assertThat(first.failure()).isEqualTo(RequestFailure.LEADER_CHANGED);
        assertThat(second.failure()).isEqualTo(RequestFailure.STOPPED);
    }

    @Test
    void a_request_for_the_leader_that_has_failed_is_repeated_four_times_a_second() {
        member.elect(2);
        AtomicInteger attemptCount = new AtomicInteger();

        node.context
                .leaderRequests()
                .run(
                        (leadership, attempt) -> {
                            attemptCount.incrementAndGet();
                            attempt.fail(RequestFailure.NOT_LEADER);
                        },
                        new Outcome<Boolean>());
        node.clock.advanceMs(1_000);

        assertThat(attemptCount).hasValue(5);
    }

    @Test
    void the_number_of_requests_for_the_leader_is_limited() {
        List<Outcome<Boolean>> outcomes = Stream.generate(Outcome<Boolean>::new)
                .limit(2L * FakeProcess.QUEUED_COUNT_MAX + 1)
                .toList();

        outcomes.forEach(outcome -> node.context.leaderRequests().run((leadership, attempt) -> {}, outcome));

        assertThat(outcomes)
                .filteredOn(outcome -> !outcome.isPending())
                .map(Outcome::failure)
                .containsExactly(RequestFailure.TOO_MANY_REQUESTS);
    }
}
