package dev.binnacle.simulation.scenario;

import java.util.List;

/**
 * The complete definition of a run: equal scenarios give equal runs, event by event.
 *
 * @param seed seed of delays, losses and what survives a crash
 * @param faultsMs when the faults end
 * @param actions in the order of time
 */
public record SimulationScenario(long seed, SimulationConfig config, int faultsMs, List<ScenarioAction> actions) {
    /** Duration of the phase with faults, in virtual time. */
    static final int FAULTS_MS = 10_000;

    public SimulationScenario {
        actions = List.copyOf(actions);
        for (int i = 1; i < actions.size(); i++) {
            if (actions.get(i).atMs() < actions.get(i - 1).atMs()) {
                throw new IllegalArgumentException("actions must be in the order of time: "
                        + actions.get(i).line());
            }
        }
    }

    /** Generates the scenario of a seed. */
    public static SimulationScenario generate(long seed) {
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
        return new SimulationScenario(seed, config, faultsMs, others);
    }

    public SimulationScenario withConfig(SimulationConfig other) {
        return new SimulationScenario(seed, other, faultsMs, actions);
    }

    public SimulationScenario withFaultsMs(int otherMs) {
        return new SimulationScenario(seed, config, otherMs, actions);
    }

    public boolean has(ActionType verb) {
        return actions.stream().anyMatch(action -> action.type() == verb);
    }
}
