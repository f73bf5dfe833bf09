package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.local.Shell;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which command lines both launchers run as {@code simulate}, and with which seed and number of runs. */
class SimulatedCampaignTest {
    @ParameterizedTest
    @CsvSource({
        "campaign --backend simulation, 1 1",
        "campaign --runs 20 --backend=simulation --seed=7, 7 20",
        "campaign --seed -3 --duration 30s --no-report --backend simulation --system binnacle, -3 1",
        "campaign --backend proxy --out simulation, campaign",
        "campaign --backend simulation --scenario kills.txt, campaign",
        "campaign --backend simulation --system etcd, campaign",
        "campaign --backend simulation --workloads neighbours, campaign",
        "campaign --backend simulation --help, campaign",
        "campaign --backend simulation --seed, campaign",
        "campaign doctor --backend simulation, campaign"
    })
    void only_what_the_simulation_can_do_is_passed_to_it(String arguments, String expected) throws IOException {
        String script = ". ../distribution/src/main/package/lib/simulated-campaign.sh; if is_simulated_campaign "
                + arguments + "; then echo $first_seed $run_count; else echo campaign; fi";

        assertThat(Shell.run("sh", "-euc", script)).isEqualTo(expected);
    }
}
