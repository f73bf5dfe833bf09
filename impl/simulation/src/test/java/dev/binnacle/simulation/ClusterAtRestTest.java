package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import org.junit.jupiter.api.Test;

class ClusterAtRestTest {
    private static final String SETTINGS = "binnacle-scenario 1\nrun seed=2 faults-ms=0\nphysical voters=3\n";

    private final SimulatedCluster cluster = Simulation.start(ScenarioFormat.parse(SETTINGS), new Timeline(false));
    private final EventQueue events = cluster.context().events();
    private final Deadlines time = new Deadlines(events, () -> "");

    @Test
    void the_election_after_the_removal_of_the_leader_is_not_held_against_an_idle_cluster() {
        time.pass(10_000);
        Machine leader = cluster.leader().orElseThrow();
        int position =
                cluster.context().state().members().indexOf(cluster.members().get(leader));
        ScenarioFormat.parse(SETTINGS + "at 0 remove-voter member=leader which=" + position)
                .actions()
                .forEach(cluster::perform);

        long endMs = events.nowMs() + 10_000;
        while (cluster.members().containsKey(leader) || !haveAllApplied()) {
            assertThat(events.runNext(endMs)).as("the removal is applied").isTrue();
        }

        assertThat(cluster.leader()).contains(leader);
        assertThatNoException().isThrownBy(new ClusterAtRest(cluster, cluster.context(), time)::check);
    }

    private boolean haveAllApplied() {
        long index = cluster.context().state().appliedIndex();
        return cluster.current().allMatch(machine -> machine.appliedIndex() == index);
    }
}
