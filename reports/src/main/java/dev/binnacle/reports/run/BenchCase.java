package dev.binnacle.reports.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.binnacle.reports.json.FieldException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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

    /** The fields in the file. Those of the other kinds of load are absent. */
    record Fields(
            String name,
            String operation,
            String load,
            @Nullable Integer connections,
            @Nullable Integer streams,
            @Nullable Double offeredPerSecond,
            @Nullable Long valueBytes) {
        LoadKind loadKind() {
            if (!load.equals("closed")) {
                FieldException.requireAbsent("connections", connections, "the load " + load);
                FieldException.requireAbsent("streams", streams, "the load " + load);
            }
            if (!load.equals("open")) {
                FieldException.requireAbsent("offeredPerSecond", offeredPerSecond, "the load " + load);
            }
            return switch (load) {
                case "closed" ->
                    new ClosedLoop(
                            FieldException.required("connections", connections),
                            FieldException.required("streams", streams));
                case "open" -> new OpenLoop(FieldException.required("offeredPerSecond", offeredPerSecond));
                case "none" -> new NoLoad();
                default -> throw new FieldException("load", "is \"" + load + "\"; expected closed, open or none");
            };
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static BenchCase of(Fields fields) {
        return new BenchCase(
                fields.name, fields.operation, fields.loadKind(), Objects.requireNonNullElse(fields.valueBytes, 0L));
    }

    @JsonValue
    Fields toFields() {
        return switch (load) {
            case ClosedLoop(int connections, int streams) ->
                new Fields(name, operation, "closed", connections, streams, null, valueBytes);
            case OpenLoop(double perSecond) -> new Fields(name, operation, "open", null, null, perSecond, valueBytes);
            case NoLoad _ -> new Fields(name, operation, "none", null, null, null, valueBytes);
        };
    }
}
