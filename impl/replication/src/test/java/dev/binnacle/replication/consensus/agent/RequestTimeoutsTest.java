package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestTimeoutsTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long TIMEOUT_NS = 7_000_000_000L;

    private final ConsensusState state = new ConsensusState(
            new RaftStatus(
                    RoleName.FOLLOWER,
                    new HardState(4, HardState.NONE, 0),
                    HardState.NONE,
                    new RaftStatus.Positions(1, 9, 5, 5),
                    Membership.EMPTY,
                    Map.of()),
            new ManualClock(),
            id -> id);
    private final PendingProposals<Long> proposals = new PendingProposals<>(1, 0, 1 << 16);
    private boolean isIsolated;
    private final RequestTimeouts timeouts = new RequestTimeouts(proposals, state, () -> isIsolated, TIMEOUT_NS);

    private long elect() {
        state.setLeadership(new Output.Transition(RoleName.FOLLOWER, RoleName.FOLLOWER, 5, 2, "heard of a leader"));
        return state.leadership().sinceNs();
    }

    /** The client may then repeat the write: it has not reached any log. */
    @Test
    void a_write_that_found_no_leader_has_no_effect() {
        assertThat(timeouts.failureOf(0, false)).isEqualTo(RequestFailure.TIMEOUT_WITHOUT_LEADER);
    }

    @Test
    void a_write_whose_leader_is_gone_times_out() {
        isIsolated = true;

        assertThat(timeouts.failureOf(0, true)).isEqualTo(RequestFailure.TIMEOUT);
    }

    @Test
    void a_write_that_began_before_the_election_may_be_lost_with_the_old_leader() {
        long electedNs = elect();

        assertThat(timeouts.failureOf(electedNs - 1 + TIMEOUT_NS, true)).isEqualTo(RequestFailure.TIMEOUT_LEADER_LOST);
        assertThat(timeouts.failureOf(electedNs + TIMEOUT_NS, true)).isEqualTo(RequestFailure.TIMEOUT);
    }

    /** A leader that transfers its leadership forwards them, so they can still be applied. */
    @Test
    void writes_of_an_earlier_term_fail_only_after_a_while() {

        List<RequestFailure> failures = new ArrayList<>();
        long sequence = proposals.register((response, failure) -> failures.add(failure), Long.MAX_VALUE);
        proposals.setTerm(sequence, 4);
        timeouts.published(new AppliedState(0, 5, MemberTable.EMPTY));

        timeouts.expire(0);
        timeouts.expire(SECOND_NS - 1);
        assertThat(failures).isEmpty();

        timeouts.expire(SECOND_NS);
        assertThat(failures).containsExactly(RequestFailure.TIMEOUT_LEADER_LOST);
    }

    @Test
    void a_member_without_connections_says_so() {
        elect();
        isIsolated = true;

        assertThat(timeouts.failureOf(0, true)).isEqualTo(RequestFailure.TIMEOUT_CONNECTION_LOST);
    }
}
