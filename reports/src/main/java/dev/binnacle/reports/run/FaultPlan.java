package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The planned faults of a run.
 *
 * @param enabled faults in the scenario of this run
 * @param skipped faults that are not available, with the reasons
 * @param required faults that a conclusive run needs
 */
public record FaultPlan(List<String> enabled, List<SkippedFault> skipped, List<RequiredFault> required) {
    /** The plan of a run without faults. */
    public static final FaultPlan NONE = new FaultPlan(List.of(), List.of(), List.of());

    /** A fault that was not available. */
    public record SkippedFault(String fault, String reason) {
        static SkippedFault read(JsonObjectReader fields) throws MalformedFileException {
            return new SkippedFault(fields.text("fault"), fields.text("reason"));
        }

        Map<String, String> json() {
            return Map.of("fault", fault, "reason", reason);
        }
    }

    /**
     * A minimum number of injections.
     *
     * @param role of the target; null for any role
     */
    public record RequiredFault(String fault, @Nullable String role, long count) {
        static RequiredFault read(JsonObjectReader fields) throws MalformedFileException {
            return new RequiredFault(fields.text("fault"), fields.optionalText("role"), fields.count("count"));
        }

        Map<String, @Nullable Object> json() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("fault", fault);
            json.put("role", role);
            json.put("count", count);
            return json;
        }
    }

    public FaultPlan {
        enabled = List.copyOf(enabled);
        skipped = List.copyOf(skipped);
        required = List.copyOf(required);
    }

    static FaultPlan read(JsonObjectReader fields) throws MalformedFileException {
        return new FaultPlan(
                fields.texts("enabled"),
                fields.objects("skipped", SkippedFault::read),
                fields.objects("required", RequiredFault::read));
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("enabled", enabled);
        json.put("skipped", skipped.stream().map(SkippedFault::json).toList());
        json.put("required", required.stream().map(RequiredFault::json).toList());
        return json;
    }
}
