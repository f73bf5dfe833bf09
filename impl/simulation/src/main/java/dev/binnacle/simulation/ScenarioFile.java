package dev.binnacle.simulation;

import dev.binnacle.simulation.machine.Timeline.Skip;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.util.List;

/**
 * A scenario, and what its file asks for. A run has judged the file only if all of that has taken place.
 *
 * @param maySkip whether its actions are only offers, as those of a seed are
 * @param namesEnding false if the seed has chosen the ending
 */
record ScenarioFile(SimulationScenario scenario, boolean maySkip, boolean namesEnding) {
    static ScenarioFile parse(String text) {
        List<String> lines = text.lines().map(String::trim).toList();
        return new ScenarioFile(
                ScenarioFormat.parse(text),
                lines.contains(ScenarioFormat.MAY_SKIP),
                lines.stream().anyMatch(line -> line.startsWith("run ") && line.contains("ending=")));
    }

    /** The file of a generated scenario, whose actions need not all be possible. */
    static String textOf(SimulationScenario generated) {
        return ScenarioFormat.format(generated) + ScenarioFormat.MAY_SKIP + "\n";
    }

    /** What the file names, and the run has skipped. */
    List<Skip> skippedIn(SimulationResult result) {
        return result.skipped().stream()
                .filter(skip -> namesEnding || skip.cause() != Skip.Cause.NO_ENDING)
                .toList();
    }

    boolean isJudgedBy(SimulationResult result) {
        return maySkip || skippedIn(result).stream().allMatch(skip -> skip.cause() == Skip.Cause.FAILED);
    }
}
