package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.host.Checkout;
import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.nemesis.ScenarioParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class EtcdBugScenariosTest {
    private static final long TEN_MINUTES_NS = 600_000_000_000L;

    @Test
    void each_listed_bug_has_a_scenario_with_workloads_that_takes_at_most_ten_minutes() throws IOException {
        Path list = Checkout.root().resolve("fault-injection/etcd-bugs/bugs.list");
        CampaignScenario defaults = new CampaignScenario(1, 3, 1, 1, List.of(), List.of());

        assertThat(Files.readAllLines(list))
                .filteredOn(line -> !line.startsWith("#"))
                .isNotEmpty()
                .allSatisfy(line -> {
                    Path file = list.resolveSibling(line.split(" \\| ", -1)[1]);
                    CampaignScenario scenario = ScenarioParser.parse(Files.readString(file), defaults);

                    assertThat(scenario.workloads()).isNotEmpty();
                    assertThat(scenario.durationNs()).isLessThanOrEqualTo(TEN_MINUTES_NS);
                });
    }
}
