package dev.binnacle.mutation.worker;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of one run of a check.
 *
 * @param failure empty if the check has passed
 * @param cpuMs processor time of the whole JVM
 * @param idleMs time in which no thread wanted a processor
 * @param hits how often each probe was hit
 */
public record CheckOutcome(String failure, long cpuMs, long idleMs, Map<Integer, Long> hits) {
    public static final String ENDLESS = "uses too much processor time";
    public static final String BLOCKED = "waits without end";

    public boolean hasPassed() {
        return failure.isEmpty();
    }

    /** One line with tabs. */
    public String format() {
        String probes = hits.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
        return String.join("\t", failure.replaceAll("\\s", " "), Long.toString(cpuMs), Long.toString(idleMs), probes);
    }

    public static CheckOutcome parse(String line) {
        String[] fields = line.split("\t", -1);
        Map<Integer, Long> hits = new TreeMap<>();
        for (String hit : fields[3].split(" ", -1)) {
            if (!hit.isEmpty()) {
                String[] pair = hit.split("=", -1);
                hits.put(Integer.parseInt(pair[0]), Long.parseLong(pair[1]));
            }
        }
        return new CheckOutcome(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2]), hits);
    }
}
