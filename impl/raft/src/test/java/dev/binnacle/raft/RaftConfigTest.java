package dev.binnacle.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftConfigTest {
    @Test
    void the_shortest_timing_has_a_heartbeat_in_each_tick() {
        assertThat(new RaftConfig.Timing(1, 2, 1).electionTicks()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 0, needs a spread", "0, 2, 1, must be longer", "2, 2, 1, must be longer"})
    void any_shorter_timing_is_refused(int heartbeatTicks, int electionTicks, int spreadTicks, String problem) {
        assertThatThrownBy(() -> new RaftConfig.Timing(heartbeatTicks, electionTicks, spreadTicks))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }
}
