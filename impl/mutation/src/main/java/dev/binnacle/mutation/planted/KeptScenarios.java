package dev.binnacle.mutation.planted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The scenarios in which the simulation has found the planted bugs. A change of the member changes the order of events
 * in every run, so a trial also plays variations of the kept scenario, and only then searches the seeds of the budget.
 */
final class KeptScenarios {
    static final String TABLE = "impl/mutation/kept-scenarios.txt";

    private static final String HEADING =
            "# The run that has last found each planted bug: bug, check, seed, variation. `run planted-bugs --record` writes this file.";
    private static final int VARIATION_COUNT = 16;

    /** Runs one check on the code with or without the bug. */
    interface Runs {
        /** Empty if the check passes. */
        String failureOf(BugCheck check, int seed, boolean hasBug) throws IOException;
    }

    /** The generator's scenario for a seed. Variation 1 is that scenario itself. */
    private record Kept(long seed, int variation) {
        @Override
        public String toString() {
            return seed + " " + variation;
        }
    }

    private final Path table;
    private final boolean isRecording;
    private final Map<String, Kept> byCheck = new TreeMap<>();
    private final List<String> searched = new ArrayList<>();

    /** @param isRecording whether a scenario that finds its bug replaces the kept one */
    KeptScenarios(Path table, boolean isRecording) throws IOException {
        this.table = table;
        this.isRecording = isRecording;
        for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
            if (!line.startsWith("#")) {
                String[] words = line.split(" ", -1);
                byCheck.put(words[0] + " " + words[1], new Kept(Long.parseLong(words[2]), Integer.parseInt(words[3])));
            }
        }
    }

    static String nameOf(String bugName, BugCheck check) {
        return bugName + " " + check.kind();
    }

    /** The checks that have a scenario, as {@link #nameOf} names them. */
    Set<String> names() {
        return Set.copyOf(byCheck.keySet());
    }

    BugTrial run(String bugName, BugCheck check, Runs runs) throws IOException {
        String name = nameOf(bugName, check);
        Kept kept = byCheck.get(name);
        if (kept != null) {
            var variations = new BugCheck(check.kind(), kept.toString(), VARIATION_COUNT, check.properties());
            BugTrial trial = BugTrial.run(
                    variations,
                    0,
                    seed -> runs.failureOf(variations, seed, false),
                    seed -> runs.failureOf(variations, seed, true));
            if (trial.findingSeed() > 1) {
                record(name, new Kept(kept.seed(), kept.variation() + trial.findingSeed() - 1));
            }
            if (trial.isFound() || trial.failsWithoutBug()) {
                return trial.withDetails("kept scenario, " + trial.details().replaceFirst("^seed", "variation"));
            }
        }
        BugTrial trial = BugTrial.run(
                check,
                0,
                SeedOrder.of(check),
                seed -> runs.failureOf(check, seed, false),
                seed -> runs.failureOf(check, seed, true));
        if (trial.isFound()) {
            searched.add(bugName);
            record(name, new Kept(trial.findingSeed(), 1));
        }
        return kept != null ? trial.withDetails("not in the kept scenario; " + trial.details()) : trial;
    }

    private void record(String name, Kept kept) throws IOException {
        if (isRecording) {
            byCheck.put(name, kept);
            List<String> lines = new ArrayList<>(List.of(HEADING));
            byCheck.forEach((check, scenario) -> lines.add(check + " " + scenario));
            Files.write(table, lines);
        }
    }

    /** The bugs that were found only by a search of the seeds. */
    List<String> searched() {
        return List.copyOf(searched);
    }
}
