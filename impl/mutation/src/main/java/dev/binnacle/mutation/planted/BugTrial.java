package dev.binnacle.mutation.planted;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Whether a check has found a planted bug: it passes without the bug, and fails with it under a named property. */
record BugTrial(boolean isFound, String details) {
    /** Begins the failure of a campaign that could not decide, as when too few requests succeeded. */
    static final String NO_VERDICT = "no verdict";

    private static final int FAILURE_LENGTH_MAX = 200;

    /** Runs the check on one version of the code. */
    interface SeededRun {
        /** Empty if the check passes. */
        String failureOf(int seed) throws IOException;
    }

    /** @param seedCountMin this many seeds run in any case, to count how many show the bug */
    static BugTrial run(BugCheck check, int seedCountMin, SeededRun control, SeededRun withBug) throws IOException {
        // The first control run precedes the bug, which therefore cannot affect the constants of a JVM. Campaigns
        // share no JVM.
        String controlFailure = check.kind() == BugCheck.CheckKind.CAMPAIGN ? "" : control.failureOf(1);
        Map<String, Integer> counts = new TreeMap<>();
        int seed = 0;
        int findingSeed = 0;
        while (controlFailure.isEmpty() && (seed < seedCountMin || (findingSeed == 0 && seed < check.seedCount()))) {
            String failure = withBug.failureOf(++seed);
            counts.merge(failure.isEmpty() ? "passes" : shortened(failure), 1, Integer::sum);
            if (findingSeed == 0 && seed <= check.seedCount() && check.accepts(failure)) {
                String withoutBug = control.failureOf(seed);
                if (withoutBug.startsWith(NO_VERDICT)) {
                    counts.merge("without the bug: " + shortened(withoutBug), 1, Integer::sum);
                } else {
                    findingSeed = seed;
                    controlFailure = withoutBug;
                }
            }
        }
        if (!controlFailure.isEmpty()) {
            return new BugTrial(
                    false, "run " + Math.max(1, seed) + " fails without the bug: " + shortened(controlFailure));
        }
        String budget = (findingSeed > 0 ? "seed " + findingSeed : "no seed") + " of " + check.seedCount();
        return new BugTrial(
                findingSeed > 0, check.kind().hasSeeds() ? budget + " " + counts : String.join("", counts.keySet()));
    }

    private static String shortened(String failure) {
        String line = failure.replaceAll("\\s+", " ");
        return line.substring(0, Math.min(line.length(), FAILURE_LENGTH_MAX));
    }
}
