package dev.binnacle.simulation.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.Simulation;
import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.statemachine.members.ClusterMember;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodSetTest {
    private final SimulationScenario scenario =
            ScenarioFormat.parse("binnacle-scenario 1\nrun seed=2 faults-ms=0\nphysical voters=1\n");
    private final SimulatedCluster former = Simulation.start(scenario, new Timeline(false));
    private final EventQueue events = former.context().events();
    private final PodSet pods = new PodSet(former.context(), scenario.config(), new SimulationRandom(2), this::pass);

    @Test
    void the_wait_for_writes_outlasts_a_healing_so_that_the_next_loss_leaves_a_majority() {
        former.context().state().end();
        former.machines().forEach(Machine::switchOff);
        List<Machine> intact = List.of(pods.add(3, "auto"), pods.add(3, "auto"));
        Machine emptied = pods.add(3, "auto");
        pods.awaitWrites("after the founding", pods.machines);
        emptied.wipe(Machine.Loss.DATA_DIR, 0);
        long endMs = events.nowMs() + 60_000;
        while (!seesHealing(intact.getFirst())) {
            assertThat(events.runNext(endMs)).as("the healing begins").isTrue();
        }
        emptied.pause(10_000);

        pods.awaitWrites("during a healing", intact);

        assertThat(intact).noneMatch(PodSetTest::seesHealing);
    }

    private static boolean seesHealing(Machine machine) {
        return machine.clientPort().view().members().stream().anyMatch(ClusterMember::isHealing);
    }

    private void pass(long durationMs) {
        long endMs = events.nowMs() + durationMs;
        while (events.runNext(endMs)) {
            // Each call runs one event.
        }
    }
}
