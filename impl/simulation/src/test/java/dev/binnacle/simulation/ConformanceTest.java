package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.simulation.scenario.ConformanceStep;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runs in which a model predicts every response, and the deadlines at the end of the other runs. */
@Tag("full")
class ConformanceTest {
    private static final String CLUSTER = """
            binnacle-scenario 1
            run seed=2 faults-ms=3000
            members voters=3 heartbeat-ticks=1 election-ticks=5 spread-ticks=3 append-bytes=1048576 inflight=256 \
            chunk-bytes=10000 uncommitted-bytes=1048576 pre-vote=yes check-quorum=yes
            network loss=0.0 doubling=0.0 slowness=0.0 delay-ms=5 ordered=yes
            disk latency-ms=5 stall=0.0
            """;

    private static String lineOf(ConformanceStep step) {
        return "at 0 conform step=" + step.ordinal() + " shape=1\n";
    }

    @Test
    void a_cluster_passes_every_kind_of_step() {
        StringBuilder scenario = new StringBuilder(CLUSTER);
        List.of(ConformanceStep.values()).forEach(step -> scenario.append(lineOf(step)));

        SimulationResult result = Simulation.run(scenario.toString());

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void the_model_cannot_predict_a_run_with_other_actions() {
        String scenario = CLUSTER + lineOf(ConformanceStep.KEYS) + "at 5 power-cut down-ms=1";

        assertThatThrownBy(() -> Simulation.run(scenario)).hasMessageContaining("needs the cluster for itself");
    }
}
