package dev.binnacle.mutation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.mutation.worker.SeedSuite;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptScenariosTest {
    private static final BugCheck CHECK = BugCheck.parse(BugCheck.CheckKind.SIMULATION, "9 seeds: LogKept");
    private static final SimulationScenario FOURTH = SimulationScenario.generate(4);

    private final List<SimulationScenario> playedWithBug = new ArrayList<>();

    private BugTrial run(Path folder, boolean isRecording, Predicate<SimulationScenario> showsBug) throws IOException {
        playedWithBug.clear();
        return new KeptScenarios(folder.resolve("table"), isRecording).run("example", CHECK, (check, seed, hasBug) -> {
            SimulationScenario scenario = SeedSuite.scenarioOf(check.runName(seed));
            if (hasBug) {
                playedWithBug.add(scenario);
            }
            return hasBug && showsBug.test(scenario) ? "LogKept" : "";
        });
    }

    @Test
    void a_recorded_scenario_finds_its_bug_in_one_run(@TempDir Path folder) throws IOException {
        assertThat(run(folder, true, FOURTH::equals).findingSeed()).isEqualTo(4);

        assertThat(run(folder, false, FOURTH::equals).isFound()).isTrue();
        assertThat(playedWithBug).containsExactly(FOURTH);
    }

    @Test
    void without_the_option_nothing_is_recorded(@TempDir Path folder) throws IOException {
        assertThat(run(folder, false, FOURTH::equals).isFound()).isTrue();

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void after_a_change_of_the_member_a_variation_finds_the_bug_and_is_recorded(@TempDir Path folder)
            throws IOException {
        run(folder, true, FOURTH::equals);
        SimulationScenario later = FOURTH.delayedBy(14);

        assertThat(run(folder, true, later::equals).details()).startsWith("kept scenario, variation 3 of 16");

        assertThat(run(folder, false, later::equals).isFound()).isTrue();
        assertThat(playedWithBug).containsExactly(later);
    }

    @Test
    void if_no_variation_finds_the_bug_the_seeds_are_searched(@TempDir Path folder) throws IOException {
        run(folder, true, FOURTH::equals);

        assertThat(run(folder, false, scenario -> scenario.seed() == 5).details())
                .startsWith("not in the kept scenario; seed 5 of 9");
        assertThat(run(folder, false, scenario -> false).isFound()).isFalse();
    }

    @Test
    void a_kept_scenario_that_fails_without_the_bug_finds_nothing(@TempDir Path folder) throws IOException {
        run(folder, true, FOURTH::equals);

        BugTrial trial = new KeptScenarios(folder.resolve("table"), false)
                .run("example", CHECK, (check, seed, hasBug) -> "LogKept");

        assertThat(trial.isFound()).isFalse();
        assertThat(trial.details()).isEqualTo("kept scenario, run 1 fails without the bug: LogKept");
    }

    @Test
    void the_search_begins_with_the_runs_that_judge_the_property_and_leaves_out_no_seed() {
        List<Integer> seeds = new ArrayList<>();
        PrimitiveIterator.OfInt order =
                SeedOrder.of(BugCheck.parse(BugCheck.CheckKind.SIMULATION, "14 seeds: NoWaste"));

        order.forEachRemaining((int seed) -> seeds.add(seed));

        assertThat(seeds).containsExactly(5, 13, 1, 2, 3, 4, 6, 7, 8, 9, 10, 11, 12, 14);
    }
}
