package dev.binnacle.spec;

import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.replay.TracePlayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Checks traces of real cores against {@code Trace.tla} and the model of the proof. */
public final class TraceCheck {
    private static final int HEAP_MB = 2_000;
    private static final int SECONDS_MAX = 900;

    /** Up to this size a run needs less CPU time without the optimizing compiler. */
    private static final int QUICK_STEPS_MAX = 10_000;

    private static final String NO_BOUND = "1000000000";

    /**
     * The result of checking a trace.
     *
     * @param lineCount number of accepted lines before the first rejected one
     * @param rejectedLine the first rejected line with the step that failed; empty if all lines are accepted
     */
    public record TraceCheckResult(int lineCount, String rejectedLine, long durationMs) {
        public boolean isAccepted() {
            return rejectedLine.isEmpty();
        }

        public String summary() {
            return isAccepted()
                    ? String.format(Locale.ROOT, "ACCEPTED: %d lines, %.1f s", lineCount, durationMs / 1000.0)
                    : String.format(
                            Locale.ROOT,
                            "REJECTED after %d lines, %.1f s: %s",
                            lineCount,
                            durationMs / 1000.0,
                            rejectedLine);
        }
    }

    private final TraceMerger.MergedTrace merged;
    private final TraceTranslator translator;

    /**
     * Checks the traces of a cluster.
     *
     * @param files one file for each member, or a single file with all lines in order
     * @throws IllegalArgumentException if a file is not a trace
     */
    public static TraceCheckResult check(List<Path> files) throws IOException {
        return new TraceCheck(TraceMerger.read(files)).check();
    }

    /**
     * Checks the steps of all members of a cluster, given in the order in which they happened.
     *
     * @param name name of the trace, for messages
     */
    public static TraceCheckResult check(String name, List<String> lines) {
        return of(name, lines).check();
    }

    /** As {@link #check(String, List)}, but plays the trace only with the model of the proof, which takes less time. */
    public static TraceCheckResult play(String name, List<String> lines) {
        return of(name, lines).play();
    }

    private static TraceCheck of(String name, List<String> lines) {
        return new TraceCheck(new TraceMerger.MergedTrace(TraceMerger.parse(name, lines), ""));
    }

    private TraceCheck(TraceMerger.MergedTrace merged) {
        if (merged.lines().isEmpty()) {
            throw new IllegalArgumentException("the trace is empty");
        }
        this.merged = merged;
        this.translator = new TraceTranslator(merged.lines());
    }

    private TraceCheckResult check() {
        TraceCheckResult played = play();
        TlcReport report = replay();
        int explainedCount = report.depth() - 1; // the initial state counts as well
        if (report.status() != TlcReport.TlcStatus.HOLDS || explainedCount < 0) {
            throw new IllegalStateException("TLC could not replay the trace:\n" + report.output());
        }
        TraceCheckResult replayed = result(explainedCount, "Trace.tla", report.durationMs());
        TraceCheckResult first = played.lineCount() < replayed.lineCount() ? played : replayed;
        return new TraceCheckResult(
                first.lineCount(), first.rejectedLine(), played.durationMs() + replayed.durationMs());
    }

    private TraceCheckResult play() {
        long startNs = System.nanoTime();
        int stepCount = TracePlayer.play(ProofModel.load("raft"), translator.steps(), translator.serverCount());
        return result(stepCount, "raft.proof", (System.nanoTime() - startNs) / 1_000_000);
    }

    private TraceCheckResult result(int explainedCount, String model, long durationMs) {
        if (explainedCount < translator.steps().size()) {
            int line = translator.lineOf(explainedCount);
            String rejected = merged.lines().get(line).source() + ": no action of " + model + " explains \""
                    + translator.steps().get(explainedCount) + "\" in: "
                    + merged.lines().get(line);
            return new TraceCheckResult(line, rejected, durationMs);
        }
        return new TraceCheckResult(merged.lines().size(), merged.unsentMessage(), durationMs);
    }

    private TlcReport replay() {
        try {
            Path file = Files.createTempFile("binnacle-trace", ".steps");
            try {
                Files.write(file, translator.steps());
                var tlc = new TlcRunner(
                        1, HEAP_MB, SECONDS_MAX, false, translator.steps().size() < QUICK_STEPS_MAX);
                return tlc.run(
                        SpecTables.load().modules(),
                        "Trace",
                        configuration(),
                        List.of("-Dbinnacle.trace.steps=" + file.toAbsolutePath()));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String configuration() {
        List<String> servers = new ArrayList<>();
        for (int server = 1; server <= translator.serverCount(); server++) {
            servers.add(Integer.toString(server));
        }
        StringBuilder text = new StringBuilder("SPECIFICATION TraceSpec\nVIEW Place\nCHECK_DEADLOCK FALSE\n");
        text.append("CONSTANTS\n  Server = {")
                .append(String.join(", ", servers))
                .append("}\n  Value = {command}\n  None = None\n  Noop = Noop\n  VotersOf <- VotersNow\n")
                .append("  LazyDisk = TRUE\n  StepsDown = TRUE\n  SendsCommitIndex = TRUE\n  UsesPreVote = ")
                .append(translator.usesPreVote() ? "TRUE" : "FALSE")
                .append("\n  MaxTerm = ")
                .append(translator.termMax() + 1) // a pre-vote may request a term that no member reaches
                .append('\n');
        for (String bound : List.of("MaxLog", "MaxBatch", "MaxCrashes", "MaxReads", "MaxTransfers", "MaxSnapshots")) {
            text.append("  ").append(bound).append(" = ").append(NO_BOUND).append('\n');
        }
        return text.toString();
    }
}
