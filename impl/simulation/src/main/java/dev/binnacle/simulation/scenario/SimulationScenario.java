package dev.binnacle.simulation.scenario;

import java.util.List;

/**
 * The complete definition of a run: equal scenarios give equal runs, event by event.
 *
 * @param seed seed of delays, losses and what survives a crash
 * @param faultsMs when the faults end
 * @param actions in the order of time
 */
public record SimulationScenario(
        long seed, SimulationConfig config, int faultsMs, List<ScenarioAction> actions, RunEnding ending) {
    /** Duration of the phase with faults, in virtual time. */
    static final int FAULTS_MS = 10_000;

    private static final int SEEDS_PER_CONFORMANCE_RUN = 8;
    private static final int SEEDS_PER_LASTING_FAULT_RUN = 8;

    public SimulationScenario {
        actions = List.copyOf(actions);
        if (actions.stream().anyMatch(action -> action.type() == ActionType.CONFORM)
                && actions.stream()
                        .anyMatch(
                                action -> action.type() != ActionType.CONFORM && action.type() != ActionType.BACK_UP)) {
            throw new IllegalArgumentException(
                    "the action conform needs the cluster for itself; delete all other actions but back-up");
        }
        for (int i = 1; i < actions.size(); i++) {
            if (actions.get(i).atMs() < actions.get(i - 1).atMs()) {
                throw new IllegalArgumentException("actions must be in the order of time: "
                        + actions.get(i).line());
            }
        }
    }

    public SimulationScenario(long seed, SimulationConfig config, int faultsMs, List<ScenarioAction> actions) {
        this(seed, config, faultsMs, actions, RunEnding.ofSeed(seed));
    }

    /** Generates the scenario of a seed. */
    public static SimulationScenario generate(long seed) {
        if (seed % SEEDS_PER_CONFORMANCE_RUN == SEEDS_PER_CONFORMANCE_RUN - 2) {
            return ConformanceScenarios.generate(seed);
        }
        if (seed % SEEDS_PER_LASTING_FAULT_RUN == SEEDS_PER_LASTING_FAULT_RUN - 1) {
            return LastingFaultScenarios.generate(seed);
        }
        // Neighbouring seeds begin with similar numbers.
        SwarmSampler.Sample sample = SwarmSampler.sample(new SimulationRandom(seed).split());
        return generate(seed, sample.config(), sample.intervals());
    }

    /** Generates actions from the seed for the given settings. */
    public static SimulationScenario generate(
            long seed, SimulationConfig config, SwarmSampler.ActionIntervals intervals) {
        SimulationRandom random = new SimulationRandom(~seed);
        List<ScenarioAction> actions =
                ScenarioGenerator.generate(random, config.members().voterCount(), intervals, FAULTS_MS);
        return new SimulationScenario(seed, config, FAULTS_MS, actions);
    }

    public SimulationScenario withActions(List<ScenarioAction> others) {
        return new SimulationScenario(seed, config, faultsMs, others, ending);
    }

    public SimulationScenario withConfig(SimulationConfig other) {
        return new SimulationScenario(seed, other, faultsMs, actions, ending);
    }

    public SimulationScenario withFaultsMs(int otherMs) {
        return new SimulationScenario(seed, config, otherMs, actions, ending);
    }

    public boolean has(ActionType verb) {
        return actions.stream().anyMatch(action -> action.type() == verb);
    }
}
