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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class BenchComparisonTest {
    private static final Margins MARGIN = new Margins(0.25, 0.25);

    @TempDir
    Path directory;

    @Test
    void equal_speed_is_valid() throws Exception {
        ValidatorResult validator = compare(bench(1, 1), bench(2, 1), MARGIN);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(validator.name()).isEqualTo("no-slower-than-bench-2026-11-25-1");
        assertThat(validator.summary()).contains("is within the margin", "relative to etcd");
        assertThat(validator.details())
                .hasSize(52)
                .allMatch(text -> text.contains("within 1.25; the median went from"));
    }

    @Test
    void twice_the_cost_is_invalid_and_each_slower_metric_is_named() throws Exception {
        ValidatorResult validator = compare(bench(1, 1), bench(2, 2), MARGIN);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.INVALID);
        assertThat(validator.evidence())
                .extracting(Evidence::text)
                .filteredOn(text -> text.contains("beyond 1.25"))
                .anyMatch(text -> text.matches("put-1x1, CPU per request: (1.9|2.0). times the cost .1... to 2.*"))
                .anyMatch(text -> text.startsWith("failover, failover: "))
                .noneMatch(text -> text.contains("memory"));
    }

    @Test
    void costs_within_the_margin_are_valid() throws Exception {
        ValidatorResult validator = compare(bench(1, 1), bench(2, 1.1), new Margins(0.9, 0.9));

        assertThat(validator.verdict()).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void only_the_chosen_metrics_decide_and_the_others_are_shown() throws Exception {
        ValidatorResult validator = compare(bench(1, 1), bench(2, 2), new Margins(0.25, 0.25, List.of(Metric.RSS_MIB)));

        assertThat(validator.verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(validator.summary()).contains("in 10 of 10 metrics");
        assertThat(validator.details()).anyMatch(text -> text.matches("failover, .*does not decide.*"));
    }

    @Test
    void a_chosen_metric_that_no_case_has_is_unknown() throws Exception {
        Margins margins = new Margins(0.25, 0.25, List.of(Metric.RSS_MIB, Metric.CPU_MS));

        ValidatorResult validator = compare(bench(1, 1), bench(2, 1), margins);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(validator.summary()).contains("Not judged: [cpuMs]", "--metrics");
    }

    @Test
    void the_table_of_two_builds_has_each_result_once_as_the_verdict_has_it() throws Exception {
        BenchComparison comparison = BenchComparison.withPrevious(
                        withEtcdAsPrevious(bench(1, 2), 1), "binnacle", MARGIN)
                .orElseThrow();

        List<List<String>> rows = comparison.table().rows();

        assertThat(rows).map(row -> row.get(6)).containsOnly("beyond 1.25");
        assertThat(rows).map(row -> row.get(0)).containsExactly("start", "failover");
        assertThat(comparison.result().details().get(0))
                .contains(rows.get(0).get(4) + " times the cost (" + rows.get(0).get(5) + ")");
    }

    @Test
    void a_slower_machine_is_no_regression() throws Exception {
        RunDirectory slowMachine = changed(bench(2, 1), metric -> true, value -> value * 3);

        assertThat(compare(bench(1, 1), slowMachine, MARGIN).verdict()).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void too_few_rounds_are_unknown() throws Exception {
        RunDirectory few = bench(2, 1);
        List<Measurement> two =
                few.measurements().stream().filter(each -> each.round() <= 2).toList();

        ValidatorResult validator = compare(bench(1, 1), with(few, two), MARGIN);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(validator.summary()).contains("is undecided", "more rounds");
        assertThat(validator.details()).allMatch(text -> text.contains("too few rounds"));
    }

    @Test
    void runs_without_a_case_in_common_cannot_be_compared() throws Exception {
        RunDirectory nothing = with(bench(2, 1), List.of());

        assertThat(compare(bench(1, 1), nothing, MARGIN).verdict()).isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void a_campaign_cannot_be_compared() throws Exception {
        RunDirectory campaign =
                RunDirectory.read(CampaignFixture.write(directory.resolve("campaign"), 1, RunVerdict.VALID));
        RunDirectory bench = bench(1, 1);

        assertThatThrownBy(() -> compare(campaign, bench, MARGIN))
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

        assertThat(compareAll(bench(1, 1), with(same, mixed), MARGIN))
                .extracting(ValidatorResult::verdict)
                .containsExactly(RunVerdict.VALID, RunVerdict.INVALID);
    }

    @Test
    void neither_a_faster_subject_nor_a_slower_machine_counts_against_the_second_system() throws Exception {
        RunDirectory accepted = bench(1, 1);

        for (RunDirectory current : List.of(bench(2, 0.5), changed(bench(3, 1), metric -> true, value -> value * 3))) {
            assertThat(compareAll(accepted, current, new Margins(0.25, 0.5))
                            .get(1)
                            .verdict())
                    .isEqualTo(RunVerdict.VALID);
        }
    }

    @Test
    void the_previous_build_is_no_reference_for_an_accepted_run() throws Exception {
        RunDirectory accepted = withEtcdAsPrevious(bench(1, 1), 8);
        RunDirectory unchanged = withEtcdAsPrevious(bench(2, 1), 1);

        assertThat(compareAll(accepted, unchanged, MARGIN))
                .extracting(ValidatorResult::verdict)
                .containsExactly(RunVerdict.VALID);
    }

    @Test
    void only_undecided_cases_get_more_rounds_and_only_while_nothing_is_slower() throws Exception {
        // The fixture's Binnacle has 0.8 times the cost of the other system, so its factor is 1.6 here.
        RunDirectory run = withEtcdAsPrevious(bench(1, 2), 1);

        assertThat(undecided(run, new Margins(1, 0.6))).containsExactly("failover");
        assertThat(undecided(run, new Margins(0.1, 0.6))).isEmpty();
        assertThat(undecided(run, new Margins(1, 1))).isEmpty();
    }

    @Test
    void a_build_that_serves_nothing_is_slower() throws Exception {
        RunDirectory run = bench(2, 1);
        List<Measurement> mixed = new ArrayList<>(run.measurements());
        mixed.replaceAll(each -> each.system().equals("etcd")
                ? each
                : new Measurement(
                        each.system(),
                        each.benchCase(),
                        each.round(),
                        each.interval(),
                        Map.of(Metric.PER_SECOND, 0.0)));

        assertThat(compare(bench(1, 1), with(run, mixed), MARGIN).verdict()).isEqualTo(RunVerdict.INVALID);
    }

    private static List<String> undecided(RunDirectory run, Margins margins) {
        return BenchComparison.undecidedCases(
                List.of(BenchComparison.withPrevious(run, "binnacle", margins).orElseThrow()));
    }

    /** Keeps the start and the failover, and multiplies those of the previous build. */
    private static RunDirectory withEtcdAsPrevious(RunDirectory run, double factor) throws Exception {
        for (String name : List.of("run.json", "measurements.jsonl", "latency.hlog")) {
            Path file = run.path().resolve(name);
            Files.writeString(
                    file,
                    Files.readString(file).replace("\"etcd\"", "\"previous\"").replace("=etcd/", "=previous/"));
        }
        RunDirectory renamed = RunDirectory.read(run.path());
        RunDirectory scaled = changed(renamed, metric -> true, value -> value * factor);
        return with(
                renamed,
                Stream.concat(
                                renamed.measurements().stream()
                                        .filter(each -> each.system().equals("binnacle")),
                                scaled.measurements().stream()
                                        .filter(each -> each.system().equals("previous")))
                        .filter(each -> each.benchCase().matches("start|failover"))
                        .toList());
    }

    private static ValidatorResult compare(RunDirectory accepted, RunDirectory current, Margins margins) {
        return compareAll(accepted, current, margins).get(0);
    }

    private static List<ValidatorResult> compareAll(RunDirectory accepted, RunDirectory current, Margins margins) {
        return BenchComparison.withAccepted(accepted, current, margins).stream()
                .map(BenchComparison::result)
                .toList();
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
