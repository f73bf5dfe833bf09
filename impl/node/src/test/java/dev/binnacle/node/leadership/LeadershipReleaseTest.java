package dev.binnacle.node.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.transport.PeerStats;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeadershipReleaseTest {
    private static final PeerStats CONNECTED = new PeerStats(1, 0, 0, 0, 0, 0);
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
        assertThat(LeadershipRelease.successor(
                        leader(Map.of(2L, 7L, 3L, 8L, 4L, 9L, 5L, 9L)),
                        Map.of(2L, CONNECTED, 3L, CONNECTED, 4L, DISCONNECTED, 5L, CONNECTED)))
                .hasValue(3L);
    }

    @Test
    void a_single_member_has_no_successor() {
        assertThat(LeadershipRelease.successor(leader(Map.of()), Map.of())).isEmpty();
    }
}
