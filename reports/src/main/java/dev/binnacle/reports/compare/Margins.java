package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.Metric;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The tolerated increases of a cost, as fractions such as 0.1, and the metrics that must keep them.
 *
 * @param tail for the p99 and above and for the failover, which depend on few events and so differ most between rounds
 * @param chosen the only metrics that decide; empty for {@link BenchComparison#COMPARED_METRICS}
 */
public record Margins(double general, double tail, List<Metric> chosen) {
    private static final Set<Metric> TAILS = Set.of(Metric.P99_US, Metric.P999_US, Metric.MAX_US, Metric.FAILOVER_MS);

    public Margins {
        if (!(general >= 0 && tail >= 0 && Double.isFinite(general + tail))) {
            throw new IllegalArgumentException(
                    "--margin and --tail-margin must be fractions of 0 or more, such as 0.1");
        }
        chosen = List.copyOf(chosen);
        for (Metric metric : chosen) {
            if (metric.betterWhen() == Metric.BetterWhen.NOT_COMPARED) {
                throw new IllegalArgumentException(
                        "--metrics: " + metric + " is a condition of the measurement, and cannot decide");
            }
        }
    }

    public Margins(double general, double tail) {
        this(general, tail, List.of());
    }

    /** The usual metrics are shown even if they do not decide. */
    Set<Metric> shownMetrics() {
        Set<Metric> shown = EnumSet.copyOf(BenchComparison.COMPARED_METRICS);
        shown.addAll(chosen);
        return shown;
    }

    boolean decides(Metric metric) {
        return chosen.isEmpty() || chosen.contains(metric);
    }

    double allowedRatio(Metric metric) {
        return 1 + (TAILS.contains(metric) ? tail : general);
    }
}
