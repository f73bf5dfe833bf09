package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.workload.Workloads;
import java.io.IOException;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SmokeCampaignTest {
    @Test
    void the_smoke_campaign_has_every_standard_workload_and_most_faults() throws IOException {
        TreeSet<String> workloads = new TreeSet<>();
        TreeSet<String> faults = new TreeSet<>();
        for (PlannedRun plannedRun : SmokeCampaign.runs()) {
            CampaignScenario scenario = plannedRun.scenario();
            workloads.addAll(scenario.workloads());
            scenario.faults().forEach(scheduled -> faults.add(scheduled.words().get(0)));
        }

        assertThat(workloads).containsExactlyInAnyOrderElementsOf(Workloads.STANDARD);
        assertThat(faults).hasSizeGreaterThanOrEqualTo(20);
    }

    @Test
    void the_load_of_the_smoke_campaign_takes_at_most_six_minutes() throws IOException {
        long loadNs = SmokeCampaign.runs().stream()
                .map(PlannedRun::scenario)
                .mapToLong(CampaignScenario::durationNs)
                .sum();

        assertThat(loadNs).isLessThanOrEqualTo(6 * 60 * 1_000_000_000L);
    }

    @Test
    void all_faults_are_healed_when_the_load_ends() throws IOException {
        assertThat(SmokeCampaign.runs().stream().map(PlannedRun::scenario))
                .allSatisfy(scenario -> assertThat(scenario.faults())
                        .allSatisfy(scheduled -> assertThat(scheduled.atNs() + scheduled.durationNs())
                                .isLessThan(scenario.durationNs())));
    }
}
