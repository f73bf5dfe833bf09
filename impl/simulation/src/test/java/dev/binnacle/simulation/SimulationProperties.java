package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.RaftConfig;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationScenario;
import dev.binnacle.simulation.scenario.SwarmSampler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;

/** Members satisfy the specification under every generated combination of faults. */
class SimulationProperties {

    @Property(tries = 10, shrinking = ShrinkingMode.OFF)
    void every_seed_satisfies_the_specification(@ForAll long seed) {
        assertNoViolation(Simulation.run(seed));
    }

    /** Clusters of every size, with and without pre-vote and check-quorum, under all kinds of faults. */
    @Property(tries = 30, shrinking = ShrinkingMode.OFF)
    void every_cluster_size_satisfies_the_specification(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 7) int voterCount,
            @ForAll boolean usesPreVote,
            @ForAll boolean usesCheckQuorum) {
        var intervals = new SwarmSampler.ActionIntervals(
                new SwarmSampler.FaultIntervals(
                        1_000, 1_500, 3_000, 4_000, new SwarmSampler.DiskFaultIntervals(3_000, 4_000, 0)),
                0,
                new SwarmSampler.OperatorIntervals(800, false, 1_500, 500),
                new SwarmSampler.ClientWorkload(40, true, true, true, true, true));

        assertNoViolation(Simulation.run(
                SimulationScenario.generate(seed, config(voterCount, usesPreVote, usesCheckQuorum), intervals)));
    }

    /** Arbitrary sequences of actions, also those that no generator would produce; jqwik shrinks a failing one. */
    @Property(tries = 40)
    void every_sequence_of_actions_satisfies_the_specification(
            @ForAll("actionSequences") List<ScenarioAction> actions,
            @ForAll @IntRange(min = 1, max = 5) int voterCount) {
        int endMs = actions.isEmpty() ? 0 : (int) actions.getLast().atMs();

        assertNoViolation(Simulation.run(new SimulationScenario(1, config(voterCount, true, true), endMs, actions)));
    }

    private static void assertNoViolation(SimulationResult result) {
        assertThat(result.isOk())
                .as(result.summary() + "\n" + ScenarioFormat.format(result.scenario()))
                .isTrue();
    }

    private static SimulationConfig config(int voterCount, boolean usesPreVote, boolean usesCheckQuorum) {
        var members = new SimulationConfig.MemberSettings(
                voterCount,
                new RaftConfig.Timing(1, 5, 5),
                new RaftConfig.Limits(200, 4, 1_000, 1_500, 8_000, 2_000),
                usesPreVote,
                usesCheckQuorum);
        return new SimulationConfig(
                members,
                new SimulationConfig.NetworkSettings(0.05, 0.05, 0.01, 50, false),
                new SimulationConfig.DiskSettings(20, 0.005, 0.05),
                true);
    }

    @Provide
    Arbitrary<List<ScenarioAction>> actionSequences() {
        return action().list().ofMaxSize(60).map(actions -> {
            List<ScenarioAction> ordered = new ArrayList<>(actions);
            ordered.sort(Comparator.comparingLong(ScenarioAction::atMs));
            return ordered;
        });
    }

    /** Arguments from 0 to 7 are valid for every type: a member or the leader, a key, a few milliseconds. */
    private static Arbitrary<ScenarioAction> action() {
        Arbitrary<ActionType> types = Arbitraries.of(ActionType.values()).filter(type -> type != ActionType.CONFORM);
        Arbitrary<Integer> times = Arbitraries.integers().between(0, 6_000);
        Arbitrary<List<Long>> numbers = Arbitraries.longs().between(0, 7).list().ofSize(5);
        return Combinators.combine(times, types, numbers)
                .as((atMs, type, arguments) -> new ScenarioAction(
                        atMs, type, arguments.subList(0, type.argumentNames().size())));
    }
}
