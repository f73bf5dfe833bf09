package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A case of a bench.
 *
 * @param operation what is measured, such as put, range or start; open loops of one operation form a curve
 * @param valueBytes the size of the written values; 0 if nothing is written
 */
public record BenchCase(String name, String operation, LoadKind load, long valueBytes) {
    /** Begins the name of a case that repeats one kind of call. Its operation describes that call. */
    public static final String CALL_PREFIX = "call-";

    /** How requests are sent. */
    public sealed interface LoadKind permits ClosedLoop, OpenLoop, NoLoad {}

    /** A constant number of requests is pending. */
    public record ClosedLoop(int connections, int streams) implements LoadKind {
        public ClosedLoop {
            if (connections < 1 || streams < 1) {
                throw new IllegalArgumentException("a closed loop needs at least one connection and one stream");
            }
        }
    }

    /** Requests start at a fixed rate, even if earlier ones have no response. */
    public record OpenLoop(double offeredPerSecond) implements LoadKind {
        public OpenLoop {
            if (!(offeredPerSecond > 0)) {
                throw new IllegalArgumentException("\"offeredPerSecond\" must be more than 0");
            }
        }
    }

    /** No requests except those that test whether the system serves them. */
    public record NoLoad() implements LoadKind {}

    static BenchCase read(JsonObjectReader fields) throws MalformedFileException {
        String kind = fields.text("load");
        LoadKind load = switch (kind) {
            case "closed" ->
                new ClosedLoop(Math.toIntExact(fields.count("connections")), Math.toIntExact(fields.count("streams")));
            case "open" -> new OpenLoop(fields.decimal("offeredPerSecond"));
            case "none" -> new NoLoad();
            default -> throw fields.error("\"load\" is \"" + kind + "\"; expected closed, open or none");
        };
        Long valueBytes = fields.optionalCount("valueBytes");
        return new BenchCase(fields.text("name"), fields.text("operation"), load, valueBytes == null ? 0 : valueBytes);
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", name);
        json.put("operation", operation);
        switch (load) {
            case ClosedLoop closed -> {
                json.put("load", "closed");
                json.put("connections", closed.connections());
                json.put("streams", closed.streams());
            }
            case OpenLoop open -> {
                json.put("load", "open");
                json.put("offeredPerSecond", open.offeredPerSecond());
            }
            case BenchCase.NoLoad _ -> json.put("load", "none");
        }
        json.put("valueBytes", valueBytes);
        return json;
    }
}
