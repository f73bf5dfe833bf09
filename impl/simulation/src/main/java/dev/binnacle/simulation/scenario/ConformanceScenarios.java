package dev.binnacle.simulation.scenario;

import dev.binnacle.raft.RaftConfig;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Generates runs in which one client compares each response of a healthy cluster with a model. */
final class ConformanceScenarios {
    private static final int STEP_COUNT = 200;

    private ConformanceScenarios() {}

    /** Each run leaves out some kinds of steps, and so has more of the others. */
    static SimulationScenario generate(long seed) {
        SimulationRandom random = new SimulationRandom(seed).split().split();
        List<ScenarioAction> actions = new ArrayList<>();
        boolean hasBackup = random.nextBoolean(0.4);
        if (hasBackup) {
            actions.add(ScenarioAction.of(0, ActionType.BACK_UP, random.between(0, 1)));
        }
        List<ConformanceStep> choices = new ArrayList<>();
        for (ConformanceStep step : ConformanceStep.values()) {
            // A large store would make every base a thousand files, and a corrupt value could get into a base.
            boolean harmsBackup = step == ConformanceStep.LARGE_VALUES
                    || step == ConformanceStep.MANY_KEYS
                    || step == ConformanceStep.CORRUPTION;
            boolean isLeftOut = random.nextBoolean(0.25) || (hasBackup && harmsBackup);
            if (step == ConformanceStep.KEYS || !isLeftOut) {
                choices.addAll(Collections.nCopies(step.weight(), step));
            }
        }
        for (int i = 0; i < STEP_COUNT; i++) {
            actions.add(ScenarioAction.of(
                    0, ActionType.CONFORM, random.pick(choices).ordinal(), random.between(0, 999_999)));
        }
        var members = new SimulationConfig.MemberSettings(
                random.pick(List.of(1, 3, 3)), new RaftConfig.Timing(1, 5, 3), RaftConfig.Limits.DEFAULT, true, true);
        var config = new SimulationConfig(
                members, SimulationConfig.NetworkSettings.HEALTHY, SimulationConfig.DiskSettings.HEALTHY, false);
        return new SimulationScenario(seed, config, 0, actions);
    }
}
