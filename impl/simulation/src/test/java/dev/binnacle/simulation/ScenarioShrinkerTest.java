package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ScenarioShrinkerTest {
    private static final SimulationScenario GENERATED = withVoters(SimulationScenario.generate(4), 5);

    @Test
    void only_the_necessary_actions_are_left() {
        ScenarioAction first = GENERATED.actions().get(GENERATED.actions().size() / 4);
        ScenarioAction last = GENERATED.actions().get(GENERATED.actions().size() / 2);

        SimulationScenario small = shrink(scenario ->
                scenario.actions().contains(first) && scenario.actions().contains(last));

        assertThat(small.actions()).containsExactly(first, last);
        assertThat(small.config().network().loss()).isZero();
        assertThat(small.config().network().isOrdered()).isTrue();
        assertThat(small.config().members().voterCount()).isEqualTo(1);
    }

    @Test
    void necessary_settings_are_kept() {
        SimulationScenario small =
                shrink(scenario -> scenario.config().members().voterCount() >= 3);

        assertThat(small.actions()).isEmpty();
        assertThat(small.config().members().voterCount()).isEqualTo(3);
    }

    @Test
    void a_scenario_that_fails_differently_is_not_accepted() {
        SimulationScenario small =
                ScenarioShrinker.shrink(GENERATED, Long.MAX_VALUE, (count, smallest) -> count < 500, scenario -> {
                    boolean isWhole =
                            scenario.actions().size() == GENERATED.actions().size();
                    return outcome(scenario, new InvariantViolation(isWhole ? "ElectionSafety" : "Progress", "broken"));
                });

        assertThat(small.actions()).isEqualTo(GENERATED.actions());
    }

    @Test
    void a_successful_run_is_not_shrunk() {
        assertThatThrownBy(() -> shrink(scenario -> false)).hasMessage("only a failing scenario can be shrunk");
    }

    private static SimulationScenario withVoters(SimulationScenario scenario, int voterCount) {
        return scenario.withConfig(
                scenario.config().with(scenario.config().members().withVoterCount(voterCount)));
    }

    private static SimulationScenario shrink(Predicate<SimulationScenario> fails) {
        return ScenarioShrinker.shrink(
                GENERATED,
                Long.MAX_VALUE,
                (count, smallest) -> count < 2_000,
                scenario ->
                        outcome(scenario, fails.test(scenario) ? new InvariantViolation("Progress", "broken") : null));
    }

    private static SimulationResult outcome(SimulationScenario scenario, @Nullable Throwable violation) {
        return new SimulationResult(
                scenario,
                new SimulationResult.Statistics(0, 0, 0, 0, Set.of()),
                0,
                scenario.faultsMs(),
                List.of(),
                violation);
    }
}
