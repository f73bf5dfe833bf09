package dev.binnacle.reports.run;

import java.util.List;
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
    public record SkippedFault(String fault, String reason) {}

    /**
     * A minimum number of injections.
     *
     * @param role of the target; null for any role
     */
    public record RequiredFault(String fault, @Nullable String role, long count) {}

    public FaultPlan {
        enabled = List.copyOf(enabled);
        skipped = List.copyOf(skipped);
        required = List.copyOf(required);
    }
}
