package dev.binnacle.reports.compare;

import dev.binnacle.reports.run.RunVerdict;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The factor between two costs, with its confidence interval. These are the estimates of Hodges and Lehmann on the
 * logarithms, with the bounds of Wilcoxon's exact rank tests. So they assume no normal distribution, and a disturbed
 * round loses its weight as more rounds follow. With too few rounds, the interval reaches from 0 to infinity.
 */
public record CostRatio(double value, double low, double high) {
    /** The probability that the true factor is below the interval, and also that it is above. */
    static final double ERROR_PROBABILITY = 0.01;

    /** From the positive ratios of rounds in which both systems took turns. */
    static CostRatio ofPairs(double[] ratios) {
        double[] means = IntStream.range(0, ratios.length)
                .boxed()
                .flatMapToDouble(first ->
                        Arrays.stream(ratios, first, ratios.length).map(second -> Math.sqrt(ratios[first] * second)))
                .toArray();
        return of(means, signedRankDistribution(ratios.length));
    }

    /** From the positive costs of two separate runs. */
    static CostRatio ofRuns(double[] current, double[] accepted) {
        double[] ratios = Arrays.stream(current)
                .flatMap(cost -> Arrays.stream(accepted).map(acceptedCost -> cost / acceptedCost))
                .toArray();
        return of(ratios, rankSumDistribution(current.length, accepted.length));
    }

    /** @param distribution for each count, the probability that so many estimates are below the true factor */
    private static CostRatio of(double[] estimates, double[] distribution) {
        Arrays.sort(estimates);
        int rank = 0;
        for (double tail = distribution[0]; tail <= ERROR_PROBABILITY; tail += distribution[rank]) {
            rank++;
        }
        double median = Median.of(estimates);
        return rank == 0
                ? new CostRatio(median, 0, Double.POSITIVE_INFINITY)
                : new CostRatio(median, estimates[rank - 1], estimates[estimates.length - rank]);
    }

    /** Each rank is part of the sum with a probability of one half. */
    private static double[] signedRankDistribution(int count) {
        double[] distribution = new double[count * (count + 1) / 2 + 1];
        distribution[0] = 1;
        for (int rank = 1; rank <= count; rank++) {
            for (int sum = distribution.length - 1; sum >= 0; sum--) {
                distribution[sum] = (distribution[sum] + (sum >= rank ? distribution[sum - rank] : 0)) / 2;
            }
        }
        return distribution;
    }

    /** The recurrence of Mann and Whitney: the largest value is of the first sample, or of the second. */
    private static double[] rankSumDistribution(int firstCount, int secondCount) {
        double[][] bySecondCount = new double[secondCount + 1][];
        Arrays.fill(bySecondCount, new double[] {1});
        for (int first = 1; first <= firstCount; first++) {
            for (int second = 1; second <= secondCount; second++) {
                double[] next = new double[first * second + 1];
                double share = (double) first / (first + second);
                addShifted(next, bySecondCount[second], second, share);
                addShifted(next, bySecondCount[second - 1], 0, 1 - share);
                bySecondCount[second] = next;
            }
        }
        return bySecondCount[secondCount];
    }

    private static void addShifted(double[] sum, double[] values, int offset, double weight) {
        for (int index = 0; index < values.length; index++) {
            sum[index + offset] += weight * values[index];
        }
    }

    public String valueText() {
        return String.format(Locale.ENGLISH, "%.2f", value);
    }

    public boolean hasInterval() {
        return Double.isFinite(high);
    }

    public String intervalText() {
        return hasInterval() ? String.format(Locale.ENGLISH, "%.2f to %.2f", low, high) : "too few rounds";
    }

    /** The smaller of two factors. */
    CostRatio min(CostRatio other) {
        return new CostRatio(Math.min(value, other.value), Math.min(low, other.low), Math.min(high, other.high));
    }

    RunVerdict verdict(double allowed) {
        if (high <= allowed) {
            return RunVerdict.VALID;
        }
        return low > allowed ? RunVerdict.INVALID : RunVerdict.UNKNOWN;
    }
}
