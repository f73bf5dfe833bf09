package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import org.junit.jupiter.api.Test;

class WaitingMembersTest {
    private static final String SETTINGS = "binnacle-scenario 1\nrun seed=2 faults-ms=0\nphysical voters=2\n";

    private final SimulatedCluster cluster = Simulation.start(ScenarioFormat.parse(SETTINGS), new Timeline(false));
    private final Deadlines time = new Deadlines(cluster.context().events(), () -> "");

    @Test
    void a_leader_and_then_a_candidate_name_the_member_that_they_wait_for() {
        time.pass(10_000);
        int leader = cluster.leader().orElseThrow().number();
        String other = "m" + (3 - leader);

        ScenarioFormat.parse(SETTINGS + "at 0 crash member=" + other
                        + " down-ms=60000\nat 0 put member=leader key=0 lease=0")
                .actions()
                .forEach(cluster::perform);
        time.pass(200);
        assertThat(new WaitingMembers(cluster).sentences())
                .containsPattern("m" + leader + " leads term \\d+, and waits for " + other + " to store entry")
                .contains(other + " is down.");

        time.pass(10_000);
        assertThat(new WaitingMembers(cluster).sentences())
                .contains("waits for the vote of " + other + ", because its voters are m1 and m2");
    }
}
