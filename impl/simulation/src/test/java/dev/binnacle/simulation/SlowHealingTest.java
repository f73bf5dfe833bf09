package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.statemachine.members.ClusterMember;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class SlowHealingTest {
    private static final String SETTINGS = """
            binnacle-scenario 1
            run seed=SEED faults-ms=0
            members voters=3 heartbeat-ticks=1 election-ticks=10 spread-ticks=10 append-bytes=1048576 inflight=256 \
            chunk-bytes=10000 uncommitted-bytes=1048576 log-bytes=1000 pre-vote=yes check-quorum=yes
            network loss=0.0 doubling=0.0 slowness=0.0 delay-ms=5 ordered=yes
            disk latency-ms=5 stall=0.0
            """;

    /** The election and the grant take over ten seconds. By then, the member is due to open its files again. */
    private static final List<String> ACTIONS = List.of(
            "burst member=leader count=50 bytes=1000",
            "slow-disk member=all sync-ms=3000",
            "wipe member=leader what=database down-ms=100");

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void a_member_heals_with_the_first_generation_that_it_is_granted(int seed) {
        String settings = SETTINGS.replace("SEED", Integer.toString(seed));
        SimulatedCluster cluster = Simulation.start(ScenarioFormat.parse(settings), new Timeline(false));
        Deadlines time = new Deadlines(cluster.context().events(), () -> "");

        for (String action : ACTIONS) {
            time.pass(10_000);
            ScenarioFormat.parse(settings + "at 0 " + action).actions().forEach(cluster::perform);
        }
        time.pass(80_000);

        assertThat(cluster.members().values())
                .as("seed %d", seed)
                .noneMatch(ClusterMember::isHealing)
                .extracting(ClusterMember::generation)
                .containsExactlyInAnyOrder(0, 0, 1);
    }
}
