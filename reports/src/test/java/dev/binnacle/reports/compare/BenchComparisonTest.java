package dev.binnacle.reports.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.reports.BenchFixture;
import dev.binnacle.reports.CampaignFixture;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchComparisonTest {
    private static final double MARGIN = 0.1;

    @TempDir
    Path directory;

    @Test
    void equal_speed_is_valid() throws Exception {
        ValidatorResult validator = BenchComparison.compare(bench(1, 1), bench(2, 1), "binnacle", MARGIN);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(validator.name()).isEqualTo("no-slower-than-bench-2026-11-25-1");
        assertThat(validator.summary()).startsWith("None of ").contains("worse by more than 10 %", "relative to etcd");
    }

    @Test
    void twice_the_cost_is_invalid_and_each_slower_metric_is_named() throws Exception {
        ValidatorResult validator = BenchComparison.compare(bench(1, 1), bench(2, 2), "binnacle", MARGIN);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.INVALID);
        assertThat(validator.evidence())
                .extracting(Evidence::text)
                .anyMatch(
                        text -> text.matches(
                                "put-1x1, CPU per request: (1\\.9|2\\.0)\\d times the accepted cost \\(allowed 1\\.10\\), p = 0\\.000\\d"))
                .anyMatch(text -> text.startsWith("failover, failover: "))
                .noneMatch(text -> text.contains("memory"));
    }

    @Test
    void costs_within_the_margin_are_valid() throws Exception {
        ValidatorResult validator = BenchComparison.compare(bench(1, 1), bench(2, 1.1), "binnacle", 0.9);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_slower_machine_is_no_regression() throws Exception {
        RunDirectory slowMachine = changed(bench(2, 1), metric -> true, value -> value * 3);

        assertThat(BenchComparison.compare(bench(1, 1), slowMachine, "binnacle", MARGIN)
                        .verdict())
                .isEqualTo(RunVerdict.VALID);
    }

    @Test
    void too_few_rounds_are_unknown() throws Exception {
        RunDirectory few = bench(2, 1);
        List<Measurement> two =
                few.measurements().stream().filter(each -> each.round() <= 2).toList();

        ValidatorResult validator = BenchComparison.compare(bench(1, 1), with(few, two), "binnacle", MARGIN);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(validator.summary()).startsWith("Too few rounds to compare").contains("measure more rounds");
    }

    @Test
    void runs_without_a_case_in_common_cannot_be_compared() throws Exception {
        RunDirectory nothing = with(bench(2, 1), List.of());

        assertThat(BenchComparison.compare(bench(1, 1), nothing, "binnacle", MARGIN)
                        .verdict())
                .isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void a_campaign_cannot_be_compared() throws Exception {
        RunDirectory campaign =
                RunDirectory.read(CampaignFixture.write(directory.resolve("campaign"), 1, RunVerdict.VALID));
        RunDirectory bench = bench(1, 1);

        assertThatThrownBy(() -> BenchComparison.compare(campaign, bench, "binnacle", MARGIN))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("is a campaign");
    }

    @Test
    void a_second_system_that_became_slower_is_invalid() throws Exception {
        RunDirectory same = bench(2, 1);
        RunDirectory slow = changed(same, Metric.P50_US::equals, value -> value * 3);
        List<Measurement> mixed = new ArrayList<>(same.measurements());
        mixed.removeIf(each -> each.system().equals("etcd"));
        slow.measurements().stream()
                .filter(each -> each.system().equals("etcd"))
                .forEach(mixed::add);

        assertThat(BenchComparison.compareAll(bench(1, 1), with(same, mixed), MARGIN))
                .extracting(ValidatorResult::verdict)
                .containsExactly(RunVerdict.VALID, RunVerdict.INVALID);
    }

    @Test
    void neither_a_faster_subject_nor_a_slower_machine_counts_against_the_second_system() throws Exception {
        RunDirectory accepted = bench(1, 1);

        for (RunDirectory current : List.of(bench(2, 0.5), changed(bench(3, 1), metric -> true, value -> value * 3))) {
            assertThat(BenchComparison.compareAll(accepted, current, MARGIN)
                            .get(1)
                            .verdict())
                    .isEqualTo(RunVerdict.VALID);
        }
    }

    private RunDirectory bench(long seed, double slowdown) throws Exception {
        return RunDirectory.read(BenchFixture.write(directory.resolve("bench-" + seed), seed, slowdown, 0));
    }

    private static RunDirectory changed(RunDirectory run, Predicate<Metric> chosen, UnaryOperator<Double> change) {
        List<Measurement> changed = new ArrayList<>();
        for (Measurement each : run.measurements()) {
            Map<Metric, Double> metrics = new EnumMap<>(each.metrics());
            metrics.replaceAll((metric, value) -> chosen.test(metric) ? change.apply(value) : value);
            changed.add(new Measurement(each.system(), each.benchCase(), each.round(), each.interval(), metrics));
        }
        return with(run, changed);
    }

    private static RunDirectory with(RunDirectory run, List<Measurement> measurements) {
        return new RunDirectory(run.path(), run.run(), run.faults(), run.samples(), run.latencies(), measurements);
    }
}
