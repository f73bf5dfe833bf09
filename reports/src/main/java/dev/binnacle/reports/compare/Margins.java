package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.Metric;

/**
 * The tolerated increases of a cost, as fractions such as 0.1.
 *
 * @param tail for the p99 and the failover, which depend on few events and so differ most between rounds
 */
public record Margins(double general, double tail) {
    public Margins {
        if (!(general >= 0 && tail >= 0 && Double.isFinite(general + tail))) {
            throw new IllegalArgumentException(
                    "--margin and --tail-margin must be fractions of 0 or more, such as 0.1");
        }
    }

    double allowedRatio(Metric metric) {
        return 1 + (metric == Metric.P99_US || metric == Metric.FAILOVER_MS ? tail : general);
    }
}
