package dev.binnacle.reports.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.seeds.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CostRatioTest {
    /** The tests count rare errors in one sample of noise. Another sample may miss their bounds by chance. */
    private final Random random = new Random(Seeds.fixed(1));

    @Test
    void seven_pairs_are_the_fewest_that_give_an_interval() {
        assertThat(CostRatio.ofPairs(new double[] {1, 2, 3, 4, 5, 6}).high()).isInfinite();
        assertThat(CostRatio.ofPairs(new double[] {1, 2, 3, 4, 5, 6, 7}))
                .extracting(CostRatio::low, CostRatio::high)
                .containsExactly(1.0, 7.0);
    }

    @Test
    void disturbed_rounds_of_the_accepted_run_do_not_excuse_a_slower_build() {
        double[] accepted = {480, 6500, 470, 450, 6400, 490, 460};
        double[] slower = {3300, 3310, 3290, 3350, 3280, 3320, 3305};

        assertThat(CostRatio.ofRuns(slower, accepted).verdict(1.1)).isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void more_rounds_outweigh_a_disturbed_one() {
        double[] ratios = noisy(14, 1, 0.02);
        ratios[0] = 10;

        assertThat(CostRatio.ofPairs(Arrays.copyOf(ratios, 7)).verdict(1.1)).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(CostRatio.ofPairs(ratios).verdict(1.1)).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void each_bound_is_wrong_about_once_in_a_hundred_times() {
        List<CostRatio> paired = Stream.generate(() -> CostRatio.ofPairs(noisy(14, 2, 0.3)))
                .limit(5_000)
                .toList();
        List<CostRatio> separate = Stream.generate(() -> CostRatio.ofRuns(noisy(14, 6, 0.3), noisy(7, 3, 0.3)))
                .limit(5_000)
                .toList();

        assertThat(List.of(paired, separate)).allSatisfy(ratios -> {
            assertThat(ratios.stream().filter(each -> each.low() > 2).count()).isBetween(25L, 70L);
            assertThat(ratios.stream().filter(each -> each.high() < 2).count()).isBetween(25L, 70L);
        });
    }

    @Test
    void noise_of_15_percent_lets_an_unchanged_build_pass_a_margin_of_20_percent() {
        assertThat(Stream.generate(() -> gate(1)).limit(50).toList())
                .doesNotContain(RunVerdict.INVALID)
                .filteredOn(RunVerdict.VALID::equals)
                .hasSizeGreaterThan(45);
    }

    @Test
    void the_same_noise_does_not_hide_one_metric_that_is_30_percent_worse() {
        assertThat(Stream.generate(() -> gate(1.3)).limit(50)).doesNotContain(RunVerdict.VALID);
    }

    /** Four looks at 28 metrics, as with the defaults of --quick. */
    private RunVerdict gate(double factorOfOneMetric) {
        List<double[]> metrics = IntStream.range(0, 28)
                .mapToObj(metric -> noisy(28, metric == 0 ? factorOfOneMetric : 1, 0.15))
                .toList();
        return Stream.of(7, 14, 21, 28)
                .map(rounds -> RunVerdict.worst(metrics.stream()
                        .map(ratios ->
                                CostRatio.ofPairs(Arrays.copyOf(ratios, rounds)).verdict(1.2))
                        .toList()))
                .filter(verdict -> verdict != RunVerdict.UNKNOWN)
                .findFirst()
                .orElse(RunVerdict.UNKNOWN);
    }

    private double[] noisy(int count, double median, double noise) {
        return DoubleStream.generate(() -> median * Math.exp(noise * random.nextGaussian()))
                .limit(count)
                .toArray();
    }
}
