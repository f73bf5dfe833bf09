package dev.binnacle.simulation.scenario;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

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

    /** Generates the scenario of a seed. Its remainder decides the kind of the run. */
    public static SimulationScenario generate(long seed) {
        SimulationScenario scenario = switch ((int) (seed % 16)) {
            case 2, 10 -> sometimesWithUsers(LeaseScenarios.generate(seed), 1_400);
            case 5, 13 -> sometimesWithUsers(PhysicalScenarios.generate(seed), 4_000);
            case 7, 15 -> sometimesWithUsers(generateForModels(seed), 2_000);
            case 12 -> aged(generateMixed(seed));
            default -> generateForModels(seed);
        };
        if (seed / 16 % 8 == 5 && !scenario.config.isPhysical()) { // each kind of run in turn
            scenario = scenario.withConfig(scenario.config.withTinySizes());
        }
        return switch ((int) (seed % 8)) {
            case 0, 2, 7 ->
                new SimulationScenario(
                        seed, scenario.config, scenario.faultsMs, scenario.actions, RunEnding.DISKS_GO_BACK);
            default -> scenario;
        };
    }

    /**
     * For runs whose every step is compared with a model of Raft. That is too slow for physical runs, needs a log that
     * begins empty, and does not concern leases. The seeds of those kinds have mixed faults here.
     */
    public static SimulationScenario generateForModels(long seed) {
        return switch ((int) (seed % 8)) {
            case 6 -> ConformanceScenarios.generate(seed);
            case 7 -> LastingFaultScenarios.generate(seed);
            default -> generateMixed(seed);
        };
    }

    private static SimulationScenario aged(SimulationScenario young) {
        return young.withConfig(young.config.with(
                ClusterAge.nearOverflow(new SimulationRandom(young.seed).split().split())));
    }

    /** Authentication must weaken no promise of progress or of leases, so every third such run turns it on. */
    private static SimulationScenario sometimesWithUsers(SimulationScenario plain, long atMs) {
        if (plain.seed % 3 != 0) {
            return plain;
        }
        ScenarioAction enable = ScenarioAction.of(atMs, ActionType.ADMINISTER_USERS, ScenarioAction.LEADER, 0);
        return new SimulationScenario(
                plain.seed,
                plain.config,
                plain.faultsMs,
                Stream.concat(Stream.of(enable), plain.actions.stream())
                        .sorted(Comparator.comparingLong(ScenarioAction::atMs))
                        .toList(),
                plain.ending);
    }

    private static SimulationScenario generateMixed(long seed) {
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

    /** The same settings, actions and ending, but each action comes later and so meets other events. */
    public SimulationScenario delayedBy(int delayMs) {
        return withFaultsMs(faultsMs + delayMs)
                .withActions(actions.stream()
                        .map(action -> new ScenarioAction(action.atMs() + delayMs, action.type(), action.arguments()))
                        .toList());
    }

    public boolean has(ActionType verb) {
        return actions.stream().anyMatch(action -> action.type() == verb);
    }
}
