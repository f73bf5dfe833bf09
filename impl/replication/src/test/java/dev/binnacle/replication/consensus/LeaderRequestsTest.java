package dev.binnacle.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeaderRequestsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final ManualClock clock = new ManualClock();

    private final ConsensusState state = new ConsensusState(
            new RaftStatus(
                    RoleName.FOLLOWER,
                    new HardState(4, HardState.NONE, 0),
                    HardState.NONE,
                    new RaftStatus.Positions(1, 9, 5, 5),
                    Membership.EMPTY,
                    Map.of()),
            clock,
            id -> id);
    private final LeaderRequests requests = new LeaderRequests(state, clock.timers(), TIMEOUT.toNanos(), 16);
    private final List<Long> requestedLeaders = new ArrayList<>();
    private final List<ResponseCallback<String>> attemptCallbacks = new ArrayList<>();
    private final List<Object> results = new ArrayList<>();

    private void run() {
        requests.<String>run(
                (leadership, attemptCallback) -> {
                    requestedLeaders.add(leadership.leaderId());
                    attemptCallbacks.add(attemptCallback);
                },
                (value, failure) -> results.add(failure == null ? value : failure));
    }

    private void changeLeader(long term, long leaderId) {
        state.setLeadership(new Output.Transition(RoleName.FOLLOWER, RoleName.FOLLOWER, term, leaderId, "test"));
        clock.advance(Duration.ZERO);
    }

    @Test
    void a_request_waits_for_a_leader() {
        run();
        assertThat(requestedLeaders).isEmpty();

        changeLeader(5, 2);
        attemptCallbacks.get(0).succeed("done");

        assertThat(requestedLeaders).containsExactly(2L);
        assertThat(results).containsExactly("done");
    }

    @Test
    void a_request_goes_to_the_new_leader_when_the_old_one_does_not_answer() {
        changeLeader(5, 2);
        run();
        changeLeader(6, 3);
        attemptCallbacks.get(0).fail(RequestFailure.TIMEOUT_CONNECTION_LOST);
        attemptCallbacks.get(1).succeed("done");
        attemptCallbacks.get(0).succeed("too late");

        assertThat(requestedLeaders).containsExactly(2L, 3L);
        assertThat(results).containsExactly("done");
    }

    @Test
    void a_request_that_a_former_leader_refuses_is_tried_again() {
        changeLeader(5, 2);
        run();
        attemptCallbacks.get(0).fail(RequestFailure.LEADER_CHANGED);
        requests.retryFailed();
        requests.retryFailed();

        assertThat(requestedLeaders).containsExactly(2L, 2L);
        assertThat(results).isEmpty();
    }

    @Test
    void the_leaders_own_refusal_is_final() {
        changeLeader(5, 2);
        run();
        attemptCallbacks.get(0).fail(RequestFailure.LEARNER_NOT_READY);

        assertThat(results).containsExactly(RequestFailure.LEARNER_NOT_READY);
    }

    @Test
    void the_failure_after_the_timeout_says_whether_there_is_a_leader() {
        run();
        clock.advance(TIMEOUT);
        changeLeader(5, 2);
        run();
        clock.advance(TIMEOUT);

        assertThat(results).containsExactly(RequestFailure.NO_LEADER, RequestFailure.TIMEOUT);
    }
}
