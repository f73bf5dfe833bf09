package dev.binnacle.spec;

import dev.binnacle.spec.page.RunVerdict;
import dev.binnacle.spec.page.TracePage;
import dev.binnacle.spec.trace.ForbiddenStep;
import dev.binnacle.spec.trace.TraceLine;
import dev.binnacle.spec.trace.TraceMerger;
import dev.binnacle.spec.trace.TraceTranslator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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
    private final LongFunction<String> names;
    private Optional<ForbiddenStep> forbidden = Optional.empty();

    /**
     * Checks the traces of a cluster.
     *
     * @param files one file for each member, or a single file with all lines in order
     * @throws IllegalArgumentException if a file is not a trace
     */
    public static TraceCheckResult check(List<Path> files) throws IOException {
        return check(files, true, null);
    }

    /**
     * As {@link #check(List)}, and writes the page of the run unless {@code pageFile} is null.
     *
     * @param replaysTla whether {@code Trace.tla} must explain the trace too. That tests the TLA+ modules, which know
     *     only the shipped rules.
     */
    static TraceCheckResult check(List<Path> files, boolean replaysTla, @Nullable Path pageFile) throws IOException {
        TraceMerger.MergedTrace merged = TraceMerger.read(files);
        var page = new TracePage(merged.lines());
        var check = new TraceCheck(merged, id -> "m" + page.numberOf(id));
        TraceCheckResult result = replaysTla ? check.check() : check.play();
        if (pageFile != null) {
            String violation = result.isAccepted() || check.forbidden.isPresent() ? "" : result.rejectedLine();
            Files.writeString(pageFile, page.html(new RunVerdict(violation, RunVerdict.AT_END, check.forbidden)));
        }
        return result;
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
        return new TraceCheck(new TraceMerger.MergedTrace(TraceMerger.parse(name, lines), ""), id -> "m" + id);
    }

    private TraceCheck(TraceMerger.MergedTrace merged, LongFunction<String> names) {
        if (merged.lines().isEmpty()) {
            throw new IllegalArgumentException("the trace is empty");
        }
        this.merged = merged;
        this.names = names;
        this.translator = new TraceTranslator(merged.lines());
    }

    private TraceCheckResult check() {
        TraceCheckResult played = play();

        if (played.lineCount() == 0) {
            return played;
        }
        TlcReport report = replay(played.lineCount());
        int explainedCount = report.depth() - 1; // the initial state counts as well
        if (report.status() != TlcReport.TlcStatus.HOLDS || explainedCount < 0) {
            throw new IllegalStateException("TLC could not replay the trace:\n" + report.output());
        }
        long durationMs = played.durationMs() + report.durationMs();
        if (explainedCount < translator.steps().size() && translator.lineOf(explainedCount) < played.lineCount()) {
            String reason =
                    "Trace.tla cannot take the step '" + translator.steps().get(explainedCount) + "'.";
            forbidden = Optional.of(new ForbiddenStep(translator.lineOf(explainedCount), reason));
            return result("Trace.tla", durationMs);
        }
        return result("raft.proof", durationMs);
    }

    private TraceCheckResult play() {
        long startNs = System.nanoTime();
        forbidden = ForbiddenStep.firstIn(translator, names);
        return result("raft.proof", (System.nanoTime() - startNs) / 1_000_000);
    }

    private TraceCheckResult result(String model, long durationMs) {
        if (forbidden.isEmpty()) {
            return new TraceCheckResult(merged.lines().size(), merged.unsentMessage(), durationMs);
        }
        TraceLine line = merged.lines().get(forbidden.get().line());
        String rejected = line.source() + ": no action of " + model + " explains this: "
                + forbidden.get().reason() + " The line is: " + line;
        return new TraceCheckResult(forbidden.get().line(), rejected, durationMs);
    }

    /** Replays the lines that the model of the proof has accepted. TLC may be unable to evaluate a later one. */
    private TlcReport replay(int lineCount) {
        long stepCount = IntStream.range(0, translator.steps().size())
                .filter(step -> translator.lineOf(step) < lineCount)
                .count();
        try {
            Path file = Files.createTempFile("binnacle-trace", ".steps");
            try {
                Files.write(file, translator.steps().stream().limit(stepCount).toList());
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
