package dev.binnacle.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.RaftConfig;
import dev.binnacle.replication.config.ReplicaConfig;
import org.junit.jupiter.api.Test;

class RaftTimingTest {
    private static RaftTiming timing(boolean advancesFirstElection) {
        return new RaftTiming(new ReplicaConfig.Timing(100, 1_500, 1, true, advancesFirstElection, 1));
    }

    @Test
    void a_heartbeat_has_two_ticks_and_election_timeouts_are_spread_over_half_of_the_shortest() {
        assertThat(timing(true).tickNs()).isEqualTo(50_000_000);
        assertThat(timing(true).ofCore()).isEqualTo(new RaftConfig.Timing(2, 30, 15));
    }

    @Test
    void two_heartbeats_remain_of_the_first_timeout_unless_a_flag_asks_for_all_of_it() {
        assertThat(timing(true).advancedTicks()).isEqualTo(26);
        assertThat(timing(false).advancedTicks()).isZero();
    }

    @Test
    void an_election_timeout_is_longer_than_a_heartbeat() {
        assertThat(new RaftTiming(new ReplicaConfig.Timing(100, 100, 1, true, true, 1)).electionTicks())
                .isEqualTo(3);
    }
}
