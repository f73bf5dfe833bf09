package dev.binnacle.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.ServerIds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Server 1 leads term 5. */
class FollowerTermTest {
    private static final FollowerTerm SECOND = new FollowerTerm(2, 5);

    private static RaftStatus status(RoleName role, Long... voters) {
        return new RaftStatus(
                role,
                new HardState(5, 1, 9),
                1,
                new RaftStatus.Positions(1, 9, 9, 9),
                new Membership(List.of(voters), List.of(9L)),
                Map.of());
    }

    @Test
    void a_follower_confirms_its_leader_only_if_the_two_are_a_majority_of_the_voters() {
        assertThat(SECOND.confirms(status(RoleName.LEADER, 1L, 2L, 3L), 5)).isTrue();
        assertThat(SECOND.confirms(status(RoleName.LEADER, 1L, 2L, 3L, 4L), 5)).isFalse();
        assertThat(SECOND.confirms(status(RoleName.LEADER, 2L, 3L), 5))
                .as("a removed leader")
                .isFalse();
    }

    @Test
    void another_term_a_learner_and_a_member_that_has_lost_its_data_confirm_nothing() {
        assertThat(List.of(
                        new FollowerTerm(2, 4),
                        new FollowerTerm(2, 6),
                        new FollowerTerm(9, 5),
                        new FollowerTerm(ServerIds.of(2, 1), 5)))
                .noneMatch(asker -> asker.confirms(status(RoleName.LEADER, 1L, 2L, 3L), asker.term()));
    }

    @Test
    void only_a_leader_with_an_entry_of_its_term_knows_the_commit_index() {
        assertThat(SECOND.confirms(status(RoleName.LEADER, 1L, 2L, 3L), 4)).isFalse();
        assertThat(SECOND.confirms(status(RoleName.FOLLOWER, 1L, 2L, 3L), 5)).isFalse();
    }
}
