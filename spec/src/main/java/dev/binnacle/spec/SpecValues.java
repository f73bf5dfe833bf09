package dev.binnacle.spec;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lets TLC compute values of the specification, so that a test can compare them with those of the code. */
public final class SpecValues {
    private static final int HEAP_MB = 700;
    private static final int SECONDS_MAX = 900;

    private SpecValues() {}

    /**
     * Returns the texts that {@code PrintT} has printed, without their quotation marks.
     *
     * @param text definitions and assumptions, which may use that module and TLC's
     */
    public static List<String> printedBy(String module, String text) {
        Map<String, String> modules = new HashMap<>(SpecTables.load().modules());
        modules.put("Values", "---- MODULE Values ----\nEXTENDS TLC, " + module + "\n" + text + "\n====\n");
        TlcReport report = new TlcRunner(1, HEAP_MB, SECONDS_MAX, false, true).run(modules, "Values", "", List.of());
        if (report.status() != TlcReport.TlcStatus.HOLDS) {
            throw new IllegalStateException(report.output());
        }
        return report.output()
                .lines()
                .filter(line -> line.startsWith("\""))
                .map(line -> line.replace("\"", ""))
                .toList();
    }
}
