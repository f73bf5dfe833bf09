package dev.binnacle.faults.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeScenarioGeneratorTest {
    private static CampaignScenario defaults(long seed, int memberCount) {
        return new CampaignScenario(
                seed, memberCount, UpgradeScenarioGenerator.DURATION_NS, 200, List.of("register"), List.of());
    }

    @Test
    void every_seed_upgrades_and_rolls_back_among_kills_wipes_snapshots_and_the_backup() {
        for (long seed : Seeds.from(1, 50)) {
            CampaignScenario scenario = UpgradeScenarioGenerator.generate(defaults(seed, 3));

            assertThat(scenario.faults())
                    .as("seed %d", seed)
                    .allMatch(fault -> fault.atNs() + fault.durationNs() < scenario.durationNs())
                    .map(fault -> fault.words().get(0))
                    .contains(
                            "upgrade",
                            "roll-back",
                            "transfer-to-other-build",
                            "kill",
                            "wipe",
                            "partition",
                            "fail-backup");
            assertThat(ScenarioParser.parse(scenario.toString(), defaults(0, 3)))
                    .isEqualTo(scenario);
        }
    }

    @Test
    void a_cluster_that_cannot_spare_a_member_is_refused() {
        assertThatThrownBy(() -> UpgradeScenarioGenerator.generate(defaults(1, 1)))
                .hasMessageContaining("at least 3 nodes");
    }
}
