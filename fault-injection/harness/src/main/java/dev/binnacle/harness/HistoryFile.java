package dev.binnacle.harness;

import java.io.BufferedWriter;
import java.io.FileWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes each call to a file when it has ended, in the checker's JSON lines, and counts the calls. So the recording
 * takes no memory, and the test's verdict is that of the file. Thread-safe.
 */
final class HistoryFile implements AutoCloseable {
    private static final int ERROR_KINDS_MAX = 100;
    private static final int ERRORS_SHOWN_MAX = 3;
    private static final int ERROR_LENGTH_MAX = 300;

    /** With fewer answers, or with a smaller share of the calls, a run is undecided. */
    private static final int ANSWERS_MIN = 10;

    private static final int ANSWERED_PERCENT_MIN = 10;

    /** How a call has ended, by the words of the file. */
    enum Ending {
        OK,
        REFUSED,
        FAIL,
        INFO
    }

    /** @param fields the JSON of the key and the argument */
    record OpenCall(String client, Node node, String function, String fields, boolean isFinal, long callNs) {}

    private final Writer out;
    private final long[] counts = new long[Ending.values().length];
    private final Map<String, Boolean> hasSucceeded = new TreeMap<>(); // by function
    private final Set<String> answeringNodes = new HashSet<>();
    private final Set<String> finallyAnsweringNodes = new HashSet<>();
    private final Map<String, Long> errorCounts = new HashMap<>();
    private final Failures failures = new Failures();
    private @Nullable IOException failure;

    HistoryFile(Path file, Plan<?> plan) throws IOException {
        Map<String, Object> header = new LinkedHashMap<>();
        header.put("format", "binnacle-history");
        header.put("version", 1);
        header.put("model", plan.model);
        header.put("consistency", plan.consistency);
        header.values().removeIf(""::equals);
        if (plan.initial != null) {
            header.put("initial", plan.initial);
        }
        if (plan.workload != null) {
            header.putAll(new TreeMap<>(plan.driver().header()));
        }
        String line = JsonValues.of(header);
        // Unlike a channel, this stream stays open when a client's thread is interrupted.
        this.out = new BufferedWriter(new FileWriter(file.toFile(), StandardCharsets.UTF_8), 1 << 16);
        write(line);
    }

    /** @param result its JSON; empty if there is none */
    void addCall(OpenCall call, Ending ending, long returnNs, String result) {
        String line = "{\"client\":\"" + call.client() + "\",\"f\":" + JsonValues.of(call.function()) + call.fields()
                + (call.isFinal() ? ",\"final\":true" : "")
                + (result.isEmpty() ? "" : ",\"result\":" + result)
                + ",\"call\":" + call.callNs()
                + (ending == Ending.INFO ? "" : ",\"return\":" + returnNs)
                + ",\"outcome\":\"" + ending.name().toLowerCase(Locale.ROOT) + "\"}";
        synchronized (this) {
            write(line);
            counts[ending.ordinal()]++;
            if (ending == Ending.FAIL) {
                failures.addCallWithoutEffect(returnNs);
            }
            hasSucceeded.merge(call.function(), ending == Ending.OK, Boolean::logicalOr);
            if (ending == Ending.OK || ending == Ending.REFUSED) {
                answeringNodes.add(call.node().name());
                if (call.isFinal()) {
                    finallyAnsweringNodes.add(call.node().name());
                }
            }
        }
    }

    /** Notes why an operation has failed. The checker skips these lines. */
    synchronized void addError(Node node, long atNs, String error) {
        String start = error.lines().findFirst().orElse("");
        String text = start.substring(0, Math.min(start.length(), ERROR_LENGTH_MAX));
        write("{\"error\":" + JsonValues.of(text) + ",\"node\":\"" + node + "\",\"at\":" + atNs + "}");
        failures.addError(node, atNs, text);
        if (errorCounts.size() < ERROR_KINDS_MAX || errorCounts.containsKey(text)) {
            errorCounts.merge(text, 1L, Long::sum);
        }
    }

    /** Only for a closed file. */
    synchronized Failures failures() {
        return failures;
    }

    synchronized void addFault(String label, long startNs, long endNs) {
        write("{\"fault\":" + JsonValues.of(label) + ",\"start\":" + startNs + ",\"end\":" + endNs + "}");
    }

    /**
     * Adds to a closed file what the checker cannot see in the calls, so that it gives the file the test's verdict.
     *
     * @param start the wall clock at the time 0, for the checker's page
     */
    static void conclude(Path file, Plan<?> plan, OffsetDateTime start, List<String> problems) throws IOException {
        Map<String, Object> facts =
                new TreeMap<>(plan.workload == null ? Map.of() : plan.driver().facts());
        facts.put("start", RunPage.format(start));
        try (Writer end = new FileWriter(file.toFile(), StandardCharsets.UTF_8, true)) {
            end.write(JsonValues.of(Map.of("facts", facts)) + "\n");
            for (String problem : problems) {
                end.write(JsonValues.of(Map.of("undecided", problem)) + "\n");
            }
        }
    }

    private void write(String line) {
        try {
            out.write(line);
            out.write('\n');
        } catch (IOException e) {
            failure = failure == null ? e : failure;
        }
    }

    private long count(Ending ending) {
        return counts[ending.ordinal()];
    }

    synchronized boolean isEmpty() {
        return hasSucceeded.isEmpty();
    }

    synchronized boolean hasEnoughAnswers() {
        return count(Ending.OK) + count(Ending.REFUSED) >= ANSWERS_MIN;
    }

    /** The reasons why too little has succeeded for a pass. */
    synchronized List<String> shortfalls() {
        List<String> reasons = new ArrayList<>();
        long answered = count(Ending.OK) + count(Ending.REFUSED);
        long all = Arrays.stream(counts).sum();
        if (!hasEnoughAnswers() || 100 * answered < ANSWERED_PERCENT_MIN * all) {
            reasons.add("only " + answered + " of " + all + " calls have succeeded; a pass needs " + ANSWERS_MIN
                    + " calls and " + ANSWERED_PERCENT_MIN + " % of all");
        }
        hasSucceeded.forEach((function, isOk) -> {
            if (!isOk) {
                reasons.add("no call of '" + function + "' has succeeded");
            }
        });
        return reasons;
    }

    synchronized boolean hasAnswered(String node) {
        return answeringNodes.contains(node);
    }

    synchronized boolean hasAnsweredFinally(Node node) {
        return finallyAnsweringNodes.contains(node.name());
    }

    /** The numbers of calls, and the most frequent errors. */
    synchronized List<String> summary() {
        List<String> lines = new ArrayList<>();
        lines.add("Calls: " + count(Ending.OK) + " succeeded, " + (count(Ending.REFUSED) + count(Ending.FAIL))
                + " without effect, " + count(Ending.INFO) + " unknown");
        errorCounts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(ERRORS_SHOWN_MAX)
                .forEach(error -> lines.add("    " + error.getValue() + " x " + error.getKey()));
        return lines;
    }

    /** @throws IOException if any line could not be written */
    @Override
    public synchronized void close() throws IOException {
        out.close();
        if (failure != null) {
            throw failure;
        }
    }
}
