package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.nemesis.ScenarioParser;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.faults.workload.Workloads;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CampaignPlanTest {
    @TempDir
    private Path folder;

    private List<PlannedRun> planOfKine(String... arguments) throws IOException {
        return plan("name kine\nstart kine {client}\napi kubernetes".getBytes(StandardCharsets.UTF_8), arguments);
    }

    private List<PlannedRun> plan(byte[] storeFile, String... arguments) throws IOException {
        Path file = Files.write(folder.resolve("store"), storeFile);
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

    @Test
    void a_warm_up_needs_generated_clients() throws IOException {
        assertThat(planOfKine("--warm-up=5s", "--workloads=neighbours")).hasSize(1);
        assertThatThrownBy(() -> planOfKine("--warm-up=5s", "--seed=1"))
                .hasMessage("--warm-up needs generated clients; add --workloads neighbours");
    }

    @Test
    void the_default_campaign_uses_all_of_the_api_in_one_run() throws IOException {
        assertThat(plan("name etcd\nstart etcd {client}".getBytes(StandardCharsets.UTF_8)))
                .singleElement()
                .satisfies(run -> {
                    assertThat(run.scenario().workloads())
                            .contains("txn", "watch-progress", "lease", "lock", "compaction");
                    assertThat(run.scenario().hasFault("kill")).isTrue();
                    assertThat(run.scenario().hasFault("partition"))
                            .as("with one member")
                            .isFalse();
                });
    }

    @Test
    void the_default_campaign_cuts_the_power_where_it_can() {
        CampaignScenario defaults = new CampaignScenario(1, 1, 1, 1, List.of(), List.of());

        assertThat(DefaultCampaign.run(defaults, EnumSet.allOf(Capability.class))
                        .scenario()
                        .hasFault("power-cut"))
                .isTrue();
        assertThat(DefaultCampaign.run(defaults, Set.of(Capability.PROCESSES))
                        .scenario()
                        .hasFault("power-cut"))
                .isFalse();
    }

    @Test
    void the_default_campaign_runs_for_each_seed() throws IOException {
        assertThat(planOfKine("default", "--seed=4", "--runs=2"))
                .map(run -> run.scenario().seed())
                .containsExactly(4L, 5L);
    }

    @Test
    void a_single_member_serves_for_as_long_as_each_generated_fault_has_lasted() throws IOException {
        for (PlannedRun run : planOfKine("--seed=1", "--runs=100")) {
            List<ScheduledFault> faults = run.scenario().faults();
            assertThat(run.scenario().awaitsRecovery()).isTrue();
            assertThat(ScenarioParser.parse(run.scenario().toString(), run.scenario()))
                    .isEqualTo(run.scenario());
            for (int index = 1; index < faults.size(); index++) {
                ScheduledFault earlier = faults.get(index - 1);
                assertThat(faults.get(index).atNs() - earlier.atNs() - earlier.durationNs())
                        .as(run.title())
                        .isGreaterThanOrEqualTo(Math.max(3_000_000_000L, earlier.durationNs()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_store_file_and_a_scenario_may_begin_with_a_byte_order_mark(Charset encoding) throws IOException {
        Path scenario = Files.writeString(folder.resolve("scenario"), "\uFEFFrate 7\r\n", encoding);

        List<PlannedRun> runs =
                plan("\uFEFFname etcd\r\nstart etcd {client}\r\n".getBytes(encoding), "--scenario=" + scenario);

        assertThat(runs.get(0).scenario().stepsPerSecond()).isEqualTo(7);
    }

    @Test
    void a_scenario_with_an_upgrade_needs_a_previous_build() {
        assertThatThrownBy(() -> planOfKine("--scenario=upgrades/one-at-a-time.txt"))
                .hasMessageContaining("--previous DIR");
    }
}
