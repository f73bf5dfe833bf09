package dev.binnacle.reports.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.binnacle.reports.json.FieldException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * A line of {@code measurements.jsonl}.
 *
 * @param benchCase the name of the case
 * @param round counted from 1; the systems are measured one after the other in each round
 */
public record Measurement(
        String system,
        @JsonProperty("case") String benchCase,
        int round,
        long fromNs,
        long toNs,
        Map<Metric, Double> metrics) {
    /** A fault waits about a millisecond for the disk, so more would take a twentieth of the time. */
    private static final int MAJOR_FAULTS_PER_SECOND_MAX = 50;

    /** New code and new files cause some, however short the measurement is. */
    private static final int MAJOR_FAULTS_TOLERATED = 500;

    public Measurement {
        TimeInterval.requireOrdered(fromNs, toNs);
        if (round < 0) {
            throw new FieldException("round", "is " + round + "; it must not be negative");
        }
        metrics = Collections.unmodifiableMap(new EnumMap<>(metrics));
        metrics.forEach((metric, value) -> {
            if (!(value >= 0) || Double.isInfinite(value)) {
                throw new IllegalArgumentException(
                        "\"" + metric + "\" is " + value + "; it must be finite and not negative");
            }
        });
    }

    public Measurement(String system, String benchCase, int round, TimeInterval interval, Map<Metric, Double> metrics) {
        this(system, benchCase, round, interval.fromNs(), interval.toNs(), metrics);
    }

    public TimeInterval interval() {
        return new TimeInterval(fromNs, toNs);
    }

    /** Whether the members often waited for pages that the machine had evicted. Such a round is no result. */
    public boolean hasManyPageFaults() {
        return metrics.getOrDefault(Metric.MAJOR_FAULTS, 0.0)
                > Math.max(
                        MAJOR_FAULTS_TOLERATED,
                        MAJOR_FAULTS_PER_SECOND_MAX * interval().seconds());
    }
}
