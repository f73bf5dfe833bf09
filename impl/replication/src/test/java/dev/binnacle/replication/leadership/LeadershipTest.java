package dev.binnacle.replication.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Input;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeadershipTest {
    private final BareReplica node = new BareReplica();
    private final Leadership leadership = new Leadership(node.context);

    @BeforeEach
    void start() {
        node.start();
    }

    /** Member 3 has the longest log. */
    private void leadThreeVotersAndOneLearner() {
        node.addMembers(List.of(Members.voter(1), Members.voter(2), Members.voter(3), Members.learner(4)));
        node.lead();
        node.transport.connect(2, 3, 4);
        node.setProgress(1, 9, Map.of(2L, 8L, 3L, 9L));
    }

    private Outcome<Boolean> move(long targetId) {
        return node.call(callback -> leadership.moveLeader(targetId, callback));
    }

    private CompletableFuture<Boolean> release() {
        CompletableFuture<Boolean> released = leadership.release(node.context.newWorker("member"));
        node.clock.settle();
        return released;
    }

    @Test
    void a_single_member_passes_two_election_timeouts_at_once() {
        node.addMembers(Members.voters(1));

        node.clock.advanceMs(1_000);

        assertThat(node.inbox.inputs).hasSize(40).containsOnly(new Input.Tick());
    }

    @Test
    void a_member_with_two_connections_passes_all_but_two_heartbeats_of_its_first_timeout() {
        node.addMembers(Members.voters(1, 2, 3));
        node.transport.connect(2);
        node.transport.disconnect(3);
        node.clock.advanceMs(4_999);
        assertThat(node.inbox.inputs).isEmpty();

        node.transport.connect(3);
        node.clock.advanceMs(1);

        assertThat(node.inbox.inputs).hasSize(16);
    }

    @Test
    void the_first_timeout_is_not_shortened_after_five_seconds() {
        node.addMembers(Members.voters(1, 2, 3));
        node.clock.advanceMs(5_000);

        node.transport.connect(2, 3);
        node.clock.advanceMs(1_000);

        assertThat(node.inbox.inputs).isEmpty();
    }

    @Test
    void the_loss_of_the_first_leader_does_not_shorten_a_timeout() {
        node.addMembers(Members.voters(1, 2, 3));
        node.transport.connect(2, 3);
        node.follow(2);
        node.clock.advanceMs(100);

        node.follow(0);
        node.clock.advanceMs(1_000);

        assertThat(node.inbox.inputs).isEmpty();
    }

    @Test
    void only_the_leader_moves_leadership_and_only_to_a_voter() {
        assertThat(move(2).failure()).isEqualTo(RequestFailure.NOT_LEADER);

        leadThreeVotersAndOneLearner();

        assertThat(move(4).failure()).isEqualTo(RequestFailure.BAD_LEADER_TRANSFEREE);
        assertThat(move(1).value()).isTrue();
        assertThat(node.inbox.inputs).isEmpty();
    }

    @Test
    void a_move_succeeds_when_its_target_leads_and_otherwise_times_out() {
        leadThreeVotersAndOneLearner();
        Outcome<Boolean> toSecond = move(2);
        Outcome<Boolean> toThird = move(3);

        node.follow(3);
        node.clock.advanceMs(BareReplica.REQUEST_TIMEOUT_MS - 1);
        assertThat(toThird.value()).isTrue();
        assertThat(toSecond.isPending()).isTrue();
        node.clock.advanceMs(1);

        assertThat(toSecond.failure()).isEqualTo(RequestFailure.TIMEOUT);
        assertThat(node.inbox.inputs).containsExactly(new Input.TransferRequested(2), new Input.TransferRequested(3));
    }

    @Test
    void the_number_of_waiting_moves_is_limited() {
        leadThreeVotersAndOneLearner();
        for (int i = 0; i < FakeProcess.QUEUED_COUNT_MAX; i++) {
            move(2);
        }

        assertThat(move(2).failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
    }

    @Test
    void a_leader_that_stops_passes_proposals_on_for_a_quarter_of_a_timeout_after_the_transfer() {
        leadThreeVotersAndOneLearner();
        CompletableFuture<Boolean> released = release();
        assertThat(node.inbox.inputs).containsExactly(new Input.TransferRequested(3));
        node.lead();
        node.follow(0);
        node.clock.advanceMs(500);

        node.follow(3);

        node.clock.advanceMs(249);
        assertThat(released).isNotDone();
        node.clock.advanceMs(1);
        assertThat(released).isCompleted();
    }

    @Test
    void a_leader_that_stops_waits_one_election_timeout_for_its_successor() {
        leadThreeVotersAndOneLearner();
        CompletableFuture<Boolean> released = release();

        node.clock.advanceMs(999);
        assertThat(released).isNotDone();
        node.clock.advanceMs(1);
        assertThat(released).isCompleted();
    }

    @Test
    void a_follower_stops_at_once() {
        leadThreeVotersAndOneLearner();
        node.follow(2);

        assertThat(release()).isCompleted();
        assertThat(node.inbox.inputs).isEmpty();
    }
}
