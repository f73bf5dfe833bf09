package dev.binnacle.spec.trace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Merges the lines of all members into one order. No clock is needed: the lines of each member keep their order, and a
 * line that receives a message comes after a line that sends it. Any such order is valid, because the specification
 * does not depend on the order of independent steps.
 */
public final class TraceMerger {
    /**
     * A merged trace. {@code unsentMessage} describes the first received message that no line sends; empty if there is
     * none.
     */
    public record MergedTrace(List<TraceLine> lines, String unsentMessage) {}

    private TraceMerger() {}

    /** Reads traces. Each file has the lines of one member, or of several members in their order. */
    public static MergedTrace read(List<Path> files) throws IOException {
        List<List<TraceLine>> traces = new ArrayList<>();
        for (Path file : files) {
            traces.add(parse(
                    file.getFileName().toString(),
                    SavedText.readTrace(file).lines().toList()));
        }
        return merge(traces);
    }

    public static List<TraceLine> parse(String source, List<String> texts) {
        List<TraceLine> lines = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            if (!texts.get(i).isBlank()) {
                lines.add(TraceLine.parse(source + ":" + (i + 1), texts.get(i).strip()));
            }
        }
        return lines;
    }

    static MergedTrace merge(List<List<TraceLine>> traces) {
        int[] next = new int[traces.size()];
        Set<List<String>> sent = new HashSet<>();
        List<TraceLine> merged = new ArrayList<>();
        boolean hasAdvanced = true;
        while (hasAdvanced) {
            hasAdvanced = false;
            for (int i = 0; i < next.length; i++) {
                List<TraceLine> lines = traces.get(i);
                while (next[i] < lines.size() && canFollow(lines.get(next[i]), sent)) {
                    TraceLine line = lines.get(next[i]++);
                    line.sent().forEach(message -> addForms(message, sent));
                    merged.add(line);
                    hasAdvanced = true;
                }
            }
        }
        List<TraceLine> blocked = IntStream.range(0, next.length)
                .filter(i -> next[i] < traces.get(i).size())
                .mapToObj(i -> traces.get(i).get(next[i]))
                .toList();
        return new MergedTrace(merged, blocked.isEmpty() ? "" : describeCause(blocked, traces));
    }

    /** One blocked trace soon blocks the others, whose messages are sent in its later lines. */
    private static String describeCause(List<TraceLine> blocked, List<List<TraceLine>> traces) {
        Set<List<String>> everSent = new HashSet<>();
        traces.stream()
                .flatMap(List::stream)
                .forEach(line -> line.sent().forEach(message -> addForms(message, everSent)));
        TraceLine cause = blocked.stream()
                .filter(line -> !canFollow(line, everSent))
                .findFirst()
                .orElse(blocked.get(0));
        return cause.source() + ": receives a message that no line sends: " + cause;
    }

    /**
     * On a slow link the transport sends a second heartbeat ahead of the entries. It is the leader's heartbeat with
     * 0 as previous index and term.
     */
    private static void addForms(List<String> message, Set<List<String>> sent) {
        sent.add(message);
        if (message.get(0).equals("append-request") && message.get(6).equals("-")) {
            List<String> urgent = new ArrayList<>(message);
            urgent.set(4, "0");
            urgent.set(5, "0");
            sent.add(urgent);
        }
    }

    private static boolean canFollow(TraceLine line, Set<List<String>> sent) {
        return !line.isReceipt() || sent.contains(line.message());
    }
}
