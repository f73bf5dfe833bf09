package dev.binnacle.simulation;

import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.ClusterAge;
import dev.binnacle.simulation.scenario.ScenarioAction;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Shrinks a failing scenario while it keeps failing with the same property: fewer actions (delta debugging), fewer
 * kinds of faults, fewer members, an earlier end. Every candidate costs one run, so the number of runs is limited.
 */
final class ScenarioShrinker {
    private static final List<UnaryOperator<SimulationConfig>> SIMPLER_CONFIGS = List.of(
            config -> config.with(new SimulationConfig.NetworkSettings(0, 0, 0, 2, true)),
            config -> withLoss(config, 0),
            config -> withLoss(config, config.network().loss()),
            config -> config.with(new SimulationConfig.DiskSettings(0, 0, 0)),
            config ->
                    config.with(new SimulationConfig.DiskSettings(config.disk().latencyMsMax(), 0, 0)),
            SimulationConfig::withEqualFlags,
            config -> config.with(ClusterAge.NEW),
            config -> config.with(
                    config.members().withVoterCount(Math.max(1, config.members().voterCount() - 1))));

    /** Is asked before each run. */
    interface Progress {
        boolean allowsRun(int runCount, SimulationScenario smallest);
    }

    private final Function<SimulationScenario, SimulationResult> runner;
    private final Progress progress;
    private int runCount;
    private SimulationScenario smallest;
    private String property = "";

    private ScenarioShrinker(
            SimulationScenario failing, Progress progress, Function<SimulationScenario, SimulationResult> runner) {
        this.smallest = failing;
        this.progress = progress;
        this.runner = runner;
    }

    /**
     * The smallest scenario found that fails as {@code failing} does.
     *
     * @param failureMs when the failure showed
     */
    static SimulationScenario shrink(
            SimulationScenario failing,
            long failureMs,
            Progress progress,
            Function<SimulationScenario, SimulationResult> runner) {
        ScenarioShrinker shrinker = new ScenarioShrinker(failing, progress, runner);
        shrinker.shrink(failureMs);
        return shrinker.smallest;
    }

    private void shrink(long failureMs) {
        SimulationResult result = runner.apply(smallest);
        property = result.violatedProperty();
        if (property.isEmpty()) {
            throw new IllegalArgumentException("only a failing scenario can be shrunk");
        }
        // Later actions cannot have caused the failure, and an early end makes all further runs short.
        tryWithout(action -> action.atMs() > failureMs);
        tryCandidate(smallest.withFaultsMs((int) Math.min(failureMs, smallest.faultsMs())));
        boolean isSmaller = true;
        while (isSmaller) {
            SimulationScenario before = smallest;
            Stream.of(ActionType.values()).forEach(type -> tryWithout(action -> action.type() == type));
            removeActions();
            SIMPLER_CONFIGS.forEach(simplify -> tryCandidate(smallest.withConfig(simplify.apply(smallest.config()))));
            endEarlier();
            isSmaller = !smallest.equals(before);
        }
    }

    private void tryWithout(Predicate<ScenarioAction> isRemoved) {
        tryCandidate(smallest.withActions(
                smallest.actions().stream().filter(isRemoved.negate()).toList()));
    }

    /**
     * Removes smaller and smaller groups of actions, starting at the end, because later actions do not influence
     * earlier ones.
     */
    private void removeActions() {
        for (int piece = (smallest.actions().size() + 1) / 2; piece >= 1; piece = piece == 1 ? 0 : (piece + 1) / 2) {
            for (int end = smallest.actions().size(); end > 0; end -= piece) {
                List<ScenarioAction> rest = new ArrayList<>(smallest.actions());
                rest.subList(Math.max(0, end - piece), Math.min(end, rest.size()))
                        .clear();
                tryCandidate(smallest.withActions(rest));
            }
        }
    }

    private void endEarlier() {
        List<ScenarioAction> actions = smallest.actions();
        long lastMs = actions.isEmpty() ? 0 : actions.getLast().atMs();
        for (int endMs : new int[] {(int) lastMs, (int) (lastMs + smallest.faultsMs()) / 2}) {
            tryCandidate(smallest.withFaultsMs(endMs));
        }
    }

    private void tryCandidate(SimulationScenario candidate) {
        if (!candidate.equals(smallest) && progress.allowsRun(runCount, smallest)) {
            runCount++;
            if (runner.apply(candidate).violatedProperty().equals(property)) {
                smallest = candidate;
            }
        }
    }

    /** No message is duplicated or very slow. */
    private static SimulationConfig withLoss(SimulationConfig config, double loss) {
        SimulationConfig.NetworkSettings network = config.network();
        return config.with(new SimulationConfig.NetworkSettings(loss, 0, 0, network.delayMsMax(), network.isOrdered()));
    }
}
