package dev.binnacle.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.harness.injection.FaultContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Killing the members one after the other would hide unsynced writes: the last member would still sync them. */
class SimultaneousKillTest {
    private final List<String> notStopped = new ArrayList<>();

    @Test
    void all_targets_are_stopped_before_the_first_is_killed(@TempDir Path directory) throws Exception {
        CampaignClusterConfig plan = new CampaignClusterConfig(3, 500, false, false, directory.resolve("logs"));
        SystemUnderTest system = new SystemUnderTest("stand-in", "1", List.of(), List.of(), List.of(), Map.of());
        List<CampaignCluster> clusters = new ArrayList<>();
        IdleProcessBackend backend = new IdleProcessBackend(1, stoppedMember -> recordRunningMembers(clusters.get(0)));

        try (CampaignCluster cluster = new CampaignCluster(system, backend, plan, directory)) {
            clusters.add(cluster);
            cluster.start();
            FaultContext<CampaignCluster> context = new FaultContext<>(cluster, Optional::empty, new Random(1));
            FaultParser.parse(List.of("kill", "all")).inject(context);
        }

        assertThat(notStopped).isEmpty();
    }

    private void recordRunningMembers(CampaignCluster cluster) {
        for (String member : cluster.members()) {
            // A signal takes effect only when its process gets a processor.
            // Without a signal, the process goes to sleep.
            while ("RD".indexOf(cluster.state(member)) >= 0) {
                Thread.onSpinWait();
            }
            if (cluster.isRunning(member) && cluster.state(member) != 'T') {
                notStopped.add(member + " " + cluster.state(member));
            }
        }
    }
}
