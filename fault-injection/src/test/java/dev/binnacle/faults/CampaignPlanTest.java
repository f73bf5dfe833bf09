package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.faults.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CampaignPlanTest {
    @TempDir
    private Path folder;

    private List<PlannedRun> planOfKine(String... arguments) throws IOException {
        Path file = Files.writeString(folder.resolve("store"), "name kine\nstart kine {client}\napi kubernetes");
        CampaignCommand command = new CampaignCommand();
        new CommandLine(command).parseArgs(arguments);
        SystemUnderTest system = SystemUnderTest.of(StoreFile.read(file), List.of(), true);
        return new CampaignPlan(command.options(), new TestEnvironment(system, "proxy", folder)).runs();
    }

    @Test
    void seeds_give_a_store_only_the_workloads_and_faults_that_it_supports() throws IOException {
        assertThat(planOfKine("--seed=1", "--runs=20", "--nodes=3")).hasSize(20).allSatisfy(run -> {
            assertThat(run.scenario().workloads()).contains("kubernetes").isSubsetOf(Workloads.OF_KUBERNETES);
            assertThat(run.scenario().faults())
                    .isNotEmpty()
                    .allMatch(fault -> fault.words().get(0).matches("kill|pause|starve"));
        });
    }

    @Test
    void what_the_store_cannot_run_is_refused() {
        assertThatThrownBy(() -> planOfKine("--workloads=lease")).hasMessageContaining("needs 'api etcd'");
        assertThatThrownBy(() -> planOfKine("--member-flag=--debug")).hasMessageContaining("need {flags}");
    }
}
