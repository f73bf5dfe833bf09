package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A line of {@code samples.jsonl}. */
public sealed interface TimelineSample {
    /** Returns the fields of the line. */
    Map<String, @Nullable Object> json();

    /** Operations that completed in this interval. */
    record Throughput(String workload, TimeInterval interval, OutcomeCounts outcomes) implements TimelineSample {
        @Override
        public Map<String, @Nullable Object> json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("kind", "throughput");
            json.put("workload", workload);
            interval.write(json);
            outcomes.write(json);
            return new LinkedHashMap<>(json);
        }
    }

    /**
     * A change of leader.
     *
     * @param member the new leader; null if none is known
     */
    record LeaderChange(
            long atNs, @Nullable String member, @Nullable Long term) implements TimelineSample {
        @Override
        public Map<String, @Nullable Object> json() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("kind", "leader");
            json.put("atNs", atNs);
            json.put("member", member);
            json.put("term", term);
            return json;
        }
    }

    /** An interval in which operations of a kind were tried, but none succeeded. */
    record UnavailableWindow(TimeInterval interval, String what) implements TimelineSample {
        @Override
        public Map<String, @Nullable Object> json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("kind", "unavailable");
            interval.write(json);
            json.put("what", what);
            return new LinkedHashMap<>(json);
        }
    }

    static TimelineSample read(JsonObjectReader fields) throws MalformedFileException {
        String kind = fields.text("kind");
        return switch (kind) {
            case "throughput" ->
                new Throughput(fields.text("workload"), TimeInterval.read(fields), OutcomeCounts.read(fields));
            case "leader" ->
                new LeaderChange(fields.count("atNs"), fields.optionalText("member"), fields.optionalCount("term"));
            case "unavailable" -> new UnavailableWindow(TimeInterval.read(fields), fields.text("what"));
            default -> throw fields.error("\"kind\" is \"" + kind + "\"; expected throughput, leader or unavailable");
        };
    }
}
