package dev.binnacle.simulation.cost;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A file of counts. Each line has a name, a value and the reason for that value, with tabs between them. */
record RecordedWork(Path file) {
    private static final double RISE_MAX = 1.1;

    /** A count that has fallen so far no longer protects the gain, or no longer sees the work. */
    private static final double FALL_MAX = 0.6;

    /** A recording leaves smaller changes alone, so that their lines keep their reasons. */
    private static final double NOISE = 0.04;

    private record Line(long value, String reason) {}

    /** Returns one sentence for each count that does not agree with the file. */
    List<String> differencesTo(Map<String, Long> counts) throws IOException {
        Map<String, Line> lines = read();
        List<String> differences = new ArrayList<>();
        counts.forEach((name, count) -> {
            Line line = lines.remove(name);
            if (line == null) {
                differences.add(name + " is " + count + ", and has no recorded value with a reason");
            } else if (count > line.value && (double) count / line.value >= RISE_MAX) {
                differences.add(name + " rose from " + line.value + " to " + count);
            } else if (count < FALL_MAX * line.value) {
                differences.add(name + " fell from " + line.value + " to " + count);
            }
        });
        lines.keySet().forEach(name -> differences.add(name + " is no longer counted"));
        return differences;
    }

    void record(Map<String, Long> counts, String reason) throws IOException {
        if (!reason.strip().contains(" ")) {
            throw new IllegalArgumentException("'" + reason + "' is no reason; say in a sentence why the work changed");
        }
        Map<String, Line> before = read();
        List<String> lines = new ArrayList<>();
        counts.forEach((name, count) -> {
            Line line = before.get(name);
            if (line == null || Math.abs(count - line.value) > NOISE * line.value) {
                line = new Line(count, reason.strip().replaceAll("\\s+", " "));
            }
            lines.add(name + "\t" + line.value + "\t" + line.reason);
        });
        Files.write(file, lines);
    }

    private Map<String, Line> read() throws IOException {
        Map<String, Line> lines = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file)) {
            String[] fields = line.strip().split("\t", 3);
            if (fields.length == 3) {
                lines.put(fields[0], new Line(Long.parseLong(fields[1]), fields[2]));
            }
        }
        return lines;
    }
}
