package dev.binnacle.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.runtime.ManualClock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsensusStateTest {
    private static final long MEMBER_ID = 7;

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

    @Test
    void a_leader_is_not_leader_in_an_earlier_term() {
        assertThat(state.isLeaderIn(4)).isFalse();

        state.setLeadership(new Output.Transition(RoleName.CANDIDATE, RoleName.LEADER, 5, MEMBER_ID, "elected"));

        assertThat(state.isLeaderIn(5)).isTrue();
        assertThat(state.isLeaderIn(4)).isFalse();
    }

    @Test
    void the_commit_index_never_decreases() {
        state.advanceCommitIndex(8);
        state.advanceCommitIndex(6);

        assertThat(state.commitIndex()).isEqualTo(8);
    }
}
