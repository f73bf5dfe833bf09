package dev.binnacle.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessSuspensionTest {
    @ParameterizedTest
    @CsvSource({"starve, starve", "pause, pause", "starve, pause", "pause, starve"})
    void the_second_of_two_overlapping_faults_outlasts_the_first(
            String firstName, String secondName, @TempDir Path directory) throws Exception {
        CampaignClusterConfig config = new CampaignClusterConfig(1, 500, false, false, directory.resolve("logs"));
        SystemUnderTest system = new SystemUnderTest("stand-in", "1", List.of(), List.of(), List.of(), Map.of());
        IdleProcessBackend backend = new IdleProcessBackend(1);
        try (CampaignCluster cluster = new CampaignCluster(system, backend, config, directory)) {
            cluster.start();
            FaultContext<CampaignCluster> context = new FaultContext<>(cluster, Optional::empty, new Random(1));
            InjectableFault<CampaignCluster> first = FaultParser.parse(List.of(firstName, "all"));
            InjectableFault<CampaignCluster> second = FaultParser.parse(List.of(secondName, "all"));
            first.inject(context);
            second.inject(context);

            first.heal(context);
            assertThat(first.verifyHealed(context))
                    .isEqualTo(new Verification(true, "n1: another fault still stops it"));
            assertThat(second.verifyInjected(context).isVerified()).isTrue();

            second.heal(context);
            assertThat(second.verifyHealed(context).evidence()).matches("n1: State: [RSD]");
        }
    }
}
