package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A line of {@code measurements.jsonl}.
 *
 * @param benchCase the name of the case
 * @param round counted from 1; the systems are measured one after the other in each round
 */
public record Measurement(
        String system, String benchCase, int round, TimeInterval interval, Map<Metric, Double> metrics) {
    /** A fault waits about a millisecond for the disk, so more would take a twentieth of the time. */
    private static final int MAJOR_FAULTS_PER_SECOND_MAX = 50;

    /** New code and new files cause some, however short the measurement is. */
    private static final int MAJOR_FAULTS_TOLERATED = 500;

    public Measurement {
        metrics = Collections.unmodifiableMap(new EnumMap<>(metrics));
        metrics.forEach((metric, value) -> {
            if (!(value >= 0) || Double.isInfinite(value)) {
                throw new IllegalArgumentException(
                        "\"" + metric + "\" is " + value + "; it must be finite and not negative");
            }
        });
    }

    /** Whether the members often waited for pages that the machine had evicted. Such a round is no result. */
    public boolean hasManyPageFaults() {
        return metrics.getOrDefault(Metric.MAJOR_FAULTS, 0.0)
                > Math.max(MAJOR_FAULTS_TOLERATED, MAJOR_FAULTS_PER_SECOND_MAX * interval.seconds());
    }

    static Measurement read(JsonObjectReader fields) throws MalformedFileException {
        return new Measurement(
                fields.text("system"),
                fields.text("case"),
                Math.toIntExact(fields.count("round")),
                TimeInterval.read(fields),
                fields.object("metrics", Measurement::metrics));
    }

    private static Map<Metric, Double> metrics(JsonObjectReader fields) throws MalformedFileException {
        Map<Metric, Double> metrics = new EnumMap<>(Metric.class);
        for (Map.Entry<String, Double> each : fields.allDecimals().entrySet()) {
            Metric metric = Arrays.stream(Metric.values())
                    .filter(known -> known.toString().equals(each.getKey()))
                    .findFirst()
                    .orElseThrow(() -> fields.error("\"" + each.getKey() + "\" is an unknown metric; expected one of "
                            + Arrays.toString(Metric.values())));
            metrics.put(metric, each.getValue());
        }
        if (metrics.isEmpty()) {
            throw fields.error("\"metrics\" is empty");
        }
        return metrics;
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("system", system);
        json.put("case", benchCase);
        json.put("round", round);
        interval.write(json);
        json.put("metrics", metrics);
        return json;
    }
}
