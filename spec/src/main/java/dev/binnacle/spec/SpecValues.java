package dev.binnacle.spec;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lets TLC compute values of the specification, so that a test can compare them with those of the code. */
public final class SpecValues {
    private static final int HEAP_MB = 700;
    private static final int SECONDS_MAX = 900;

    private static final TlcRunner RUNNER = new TlcRunner(1, HEAP_MB, SECONDS_MAX, false, true);
    private static final String ROOT = "Values";

    private SpecValues() {}

    /**
     * Returns the texts that {@code PrintT} has printed, without their quotation marks.
     *
     * @param text definitions and assumptions, which may use that module and TLC's
     */
    public static List<String> printedBy(String module, String text) {
        return printedIn(RUNNER.run(modulesWith(module, text), ROOT, "", List.of()));
    }

    /** So many random behaviours of so many steps. */
    public record Walks(int count, int stepCount, long seed) {}

    /**
     * As {@link #printedBy}, while TLC checks the invariants of the configuration on random behaviours.
     *
     * @throws IllegalStateException with the behaviour, if one breaks an invariant
     */
    public static List<String> printedOnWalks(String module, String text, String configuration, Walks walks) {
        return printedIn(RUNNER.walk(modulesWith(module, text), ROOT, configuration, walks));
    }

    private static Map<String, String> modulesWith(String module, String text) {
        Map<String, String> modules = new HashMap<>(SpecTables.load().modules());
        modules.put(ROOT, "---- MODULE " + ROOT + " ----\nEXTENDS TLC, " + module + "\n" + text + "\n====\n");
        return modules;
    }

    private static List<String> printedIn(TlcReport report) {
        if (report.status() != TlcReport.TlcStatus.HOLDS) {
            List<String> unprinted = report.output()
                    .lines()
                    .filter(line -> !line.startsWith("\""))
                    .toList();
            throw new IllegalStateException(String.join("\n", unprinted));
        }
        return report.output()
                .lines()
                .filter(line -> line.startsWith("\""))
                .map(line -> line.replace("\"", ""))
                .toList();
    }
}
