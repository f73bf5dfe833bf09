package dev.binnacle.faults;

import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.nemesis.ScenarioParser;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A scenario with the title of its report.
 *
 * @param isRequested whether the user has written the scenario, so that a run without one of its faults cannot pass
 * @param fixedFaults those that the user has given a time, each of which must be injected
 */
record PlannedRun(String title, CampaignScenario scenario, boolean isRequested, List<ScheduledFault> fixedFaults) {
    private static final long DEFAULT_DURATION_NS = 30_000_000_000L;
    private static final int STEPS_PER_SECOND = 200;

    PlannedRun(String title, CampaignScenario scenario) {
        this(title, scenario, false, List.of());
    }

    /** Loads a scenario from the jar. The defaults are 30 seconds and three members. */
    static PlannedRun bundled(String directory, String name, long seed) throws IOException {
        String file = directory + "/" + name + ".txt";
        try (InputStream in = PlannedRun.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IOException(file + " is missing from the jar");
            }
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            CampaignScenario defaults =
                    new CampaignScenario(seed, 3, DEFAULT_DURATION_NS, STEPS_PER_SECOND, List.of(), List.of());
            return new PlannedRun(directory.replace('-', ' ') + ": " + name, ScenarioParser.parse(text, defaults));
        }
    }
}
