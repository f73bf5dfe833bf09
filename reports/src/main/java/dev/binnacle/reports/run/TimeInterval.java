package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.Map;

/** An interval in nanoseconds since the start of the run. */
public record TimeInterval(long fromNs, long toNs) {
    public TimeInterval {
        if (fromNs < 0 || toNs < fromNs) {
            throw new IllegalArgumentException(
                    "the interval ends before it starts: from " + fromNs + " to " + toNs + " ns");
        }
    }

    public double seconds() {
        return (toNs - fromNs) / 1e9;
    }

    static TimeInterval read(JsonObjectReader fields) throws MalformedFileException {
        return new TimeInterval(fields.count("fromNs"), fields.count("toNs"));
    }

    void write(Map<String, Object> json) {
        json.put("fromNs", fromNs);
        json.put("toNs", toNs);
    }
}
