package dev.binnacle.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Merges the lines of all members into one order. No clock is needed: the lines of each member keep their order, and a
 * line that receives a message comes after a line that sends it. Any such order is valid, because the specification
 * does not depend on the order of independent steps.
 */
final class TraceMerger {
    /**
     * A merged trace. {@code unsentMessage} describes the first received message that no line sends; empty if there is
     * none.
     */
    record MergedTrace(List<TraceLine> lines, String unsentMessage) {}

    private TraceMerger() {}

    /** Reads traces. Each file has the lines of one member, or of several members in their order. */
    static MergedTrace read(List<Path> files) throws IOException {
        List<List<TraceLine>> traces = new ArrayList<>();
        for (Path file : files) {
            traces.add(parse(file.getFileName().toString(), Files.readAllLines(file)));
        }
        return merge(traces);
    }

    static List<TraceLine> parse(String source, List<String> texts) {
        List<TraceLine> lines = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            lines.add(TraceLine.parse(source + ":" + (i + 1), texts.get(i)));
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
        String unsentMessage = "";
        for (int i = 0; i < next.length && unsentMessage.isEmpty(); i++) {
            if (next[i] < traces.get(i).size()) {
                TraceLine line = traces.get(i).get(next[i]);
                unsentMessage = line.source() + ": receives a message that no line sends: " + line;
            }
        }
        return new MergedTrace(merged, unsentMessage);
    }

    /**
     * On a slow link the transport sends a second heartbeat ahead of the entries. It has the header of the leader's
     * heartbeat, and 0 as previous index, commit index and read round.
     */
    private static void addForms(List<String> message, Set<List<String>> sent) {
        sent.add(message);
        if (message.get(0).equals("append-request") && message.get(6).equals("-")) {
            sent.add(
                    List.of("append-request", message.get(1), message.get(2), message.get(3), "0", "0", "-", "0", "0"));
        }
    }

    private static boolean canFollow(TraceLine line, Set<List<String>> sent) {
        return !line.isReceipt() || sent.contains(line.message());
    }
}
