package dev.binnacle.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.transport.PeerStats;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SuccessorsTest {
    private static final PeerStats CONNECTED = new PeerStats(600_000, 0, 0, 0, 0, 0);
    private static final PeerStats JUST_STARTED = new PeerStats(3_000, 0, 0, 0, 0, 0);
    private static final PeerStats DISCONNECTED = new PeerStats(PeerStats.NOT_CONNECTED, 0, 0, 0, 0, 0);

    private static RaftStatus leader(Map<Long, Long> matchIndexes) {
        return new RaftStatus(
                RoleName.LEADER,
                new HardState(4, 1, 9),
                1,
                new RaftStatus.Positions(1, 9, 9, 9),
                new Membership(List.of(1L, 2L, 3L, 4L), List.of(5L)),
                matchIndexes);
    }

    @Test
    void the_connected_voter_with_the_longest_log_is_the_successor() {
        assertThat(Successors.rank(
                        leader(Map.of(2L, 7L, 3L, 8L, 4L, 9L, 5L, 9L)),
                        Map.of(2L, CONNECTED, 3L, CONNECTED, 4L, DISCONNECTED, 5L, CONNECTED),
                        0))
                .containsExactly(3L, 2L);
    }

    @Test
    void a_single_member_has_no_successor() {
        assertThat(Successors.rank(leader(Map.of()), Map.of(), 0)).isEmpty();
    }

    @Test
    void a_member_that_has_just_started_is_preferred_only_to_one_that_is_behind() {
        assertThat(Successors.rank(
                        leader(Map.of(2L, 9L, 3L, 8L, 4L, 7L)),
                        Map.of(2L, JUST_STARTED, 3L, CONNECTED, 4L, CONNECTED),
                        8))
                .containsExactly(3L, 2L, 4L);
    }
}
