package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.Main;
import dev.binnacle.local.Shell;
import dev.binnacle.reports.compare.MeasurementTable;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.TimeInterval;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchCommandTest {
    private static final List<BenchCase> CASES = BenchPlan.casesOf(BenchPlan.Scope.STANDARD, List.of());

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--cases=nothing | bench: --cases nothing matches none of [put-1x1, put-100x10",
                "--cases=( | bench: --cases: Unclosed group in (",
                "--rounds=0 | bench: --rounds and --seconds must be more than 0",
                "--rounds=many | Invalid value for option '--rounds'",
                "--rounds-max=6 | must be at least --rounds, which is 7",
                "--margin=NaN | must be fractions of 0 or more",
                "--tail-margin=-1 | must be fractions of 0 or more",
                "--go-client=missing | create it with fault-injection/go-client/build",
                "--sync-ms=-1 | must be between 0 and 500",
                "--round-trip-ms=NaN | must be between 0 and 500",
                "--members=2 | --members must be between 3 and 9",
                "--metrics=p50 | is an unknown metric; expected one of [perSecond, p50Us",
                "--metrics=otherCores | otherCores is a condition of the measurement",
                "--metrics=p50Us | name a baseline with --previous or --against",
                "--fast | Unknown option: '--fast'",
            })
    void an_invalid_option_is_reported_before_anything_is_measured(String argument, String message) {
        assertThat(bench(argument)).isEqualTo(3);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains(message);
    }

    @Test
    void an_invalid_accepted_run_is_reported_at_once() {
        assertThat(bench("--against", directory.toString())).isEqualTo(3);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("is not a run directory: it has no run.json");
    }

    @ParameterizedTest
    @CsvSource({"put-1x1|pods, pods", "(put|rnage)-1x1, rnage-1x1", "start|put-(1x1|2x2)|stm, put-2x2"})
    void a_named_case_that_is_not_offered_is_refused(String cases, String missing) {
        assertThat(bench("--cases", cases)).isEqualTo(3);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("--cases " + missing + " matches none of");
    }

    @ParameterizedTest
    @CsvSource({"(put|range)-(1x1|1x1-busy), 3", "put-1x1(-busy|-calm)?, 2", "s[t|]m|((idle)), 2", "(?i)STM|IDLE, 2"})
    void a_pattern_selects_what_its_regular_expression_matches(String cases, int count) {
        assertThat(new CasePattern(cases).select(CASES)).hasSize(count);
    }

    @Test
    void a_named_case_that_another_store_cannot_run_is_refused() throws Exception {
        Path store = Files.writeString(directory.resolve("one.store"), "name one\nstart true {client}\n");

        assertThat(bench("--store", store.toString(), "--cases", "range-1x1|failover"))
                .isEqualTo(3);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("do not allow the cases failover", "--cases");
    }

    @Test
    void each_edit_of_a_checkout_has_a_name_of_its_own() throws Exception {
        Path source = Files.writeString(
                Files.createDirectory(directory.resolve("impl")).resolve("A.java"), "a");
        Shell.script(
                "cd " + Shell.quote(directory.toString())
                        + "; git init -q; git add .; git -c user.name=a -c user.email=a@a -c commit.gpgsign=false commit -qm a");
        String unchanged = BenchEnvironment.commit(directory);

        Files.writeString(directory.resolve("summary.md"), "is no source");
        assertThat(BenchEnvironment.commit(directory)).isEqualTo(unchanged).matches("[0-9a-f]+");
        List<String> names = new ArrayList<>();
        for (Path file : List.of(source, source, source.resolveSibling("B.java"))) {
            Files.writeString(file, "edit " + names.size());
            names.add(BenchEnvironment.commit(directory));
        }
        assertThat(names).doesNotHaveDuplicates().allMatch(name -> name.startsWith(unchanged + "-edited-"));
    }

    @Test
    void help_has_examples() {
        assertThat(bench("--help")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Examples:", "--quick --against runs/accepted");
    }

    @Test
    void a_closed_loop_with_failures_is_unknown() {
        ValidatorResult validator = ResultSanity.check(List.of(measured("put-1x1", 1000, 50)), CASES);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(validator.evidence().get(0).text())
                .isEqualTo("etcd, put-1x1, round 1: 1000 ok per second, 50 failed");
    }

    private static Measurement withFaults(int round, double faultCount) {
        return new Measurement(
                "etcd",
                "put-1x1",
                round,
                new TimeInterval(0, 30_000_000_000L),
                Map.of(Metric.PER_SECOND, 100.0 * round, Metric.MAJOR_FAULTS, faultCount));
    }

    @Test
    void a_round_with_many_page_faults_is_named_and_counts_for_no_figure() {
        List<Measurement> rounds = List.of(withFaults(1, 95), withFaults(2, 45_000), withFaults(3, 1_500));

        ValidatorResult validator = ResultSanity.check(rounds, CASES);

        assertThat(validator.verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(validator.evidence())
                .map(evidence -> evidence.text())
                .containsExactly("etcd, put-1x1, round 2: no result, because of 45000 major page faults");
        assertThat(new MeasurementTable(rounds).rounds("etcd", "put-1x1", Metric.PER_SECOND))
                .containsExactly(100, 300);
    }

    @Test
    void a_case_that_loses_half_of_its_rounds_to_page_faults_is_unknown() {
        assertThat(ResultSanity.check(List.of(withFaults(1, 0), withFaults(2, 1_501)), CASES)
                        .verdict())
                .isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void rare_requests_are_not_rounded_to_zero() {
        ValidatorResult validator = ResultSanity.check(List.of(measured("large-lists-500000", 0.022, 0.011)), CASES);

        assertThat(validator.evidence().get(0).text()).endsWith(": 0.022 ok per second, 0.011 failed");
    }

    @Test
    void an_overloaded_open_loop_is_valid() {
        assertThat(ResultSanity.check(List.of(measured("put-open-8000", 1000, 7000)), CASES)
                        .verdict())
                .isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_case_without_responses_is_unknown() {
        assertThat(ResultSanity.check(List.of(measured("put-open-8000", 0, 0)), CASES)
                        .verdict())
                .isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void the_clients_warm_up_beforehand_for_the_cases_that_begin_with_the_first_request() {
        assertThat(CASES)
                .filteredOn(each ->
                        new BenchPlan(List.of(each), 1, 1, List.of(), ClusterLayout.USUAL, null).needsWarmClients())
                .extracting(BenchCase::name)
                .containsExactly("kubernetes-first", "kubernetes-new-100");
    }

    @Test
    void foreign_load_that_was_not_measured_is_not_called_zero() {
        assertThat(ResultSanity.check(List.of(measured("put-1x1", 1000, 0)), CASES)
                        .summary())
                .endsWith("do not measure the load of other processes.");
    }

    @Test
    void further_rounds_repeat_all_cases_that_share_a_cluster_with_an_undecided_one() {
        BenchPlan plan = new BenchPlan(
                BenchPlan.casesOf(BenchPlan.Scope.QUICK, List.of()), 1, 1, List.of(), ClusterLayout.USUAL, null);

        assertThat(plan.experimentsFor(List.of("failover")))
                .flatMap(Experiment::cases)
                .map(BenchCase::name)
                .containsExactly("start", "failover");
        assertThat(plan.experimentsFor(List.of("range-1x1")))
                .flatMap(Experiment::cases)
                .map(BenchCase::name)
                .containsExactly("put-1x1", "put-100x10", "range-1x1", "range-100x10");
    }

    @Test
    void a_system_has_all_warm_cases_in_one_turn_and_every_second_round_reverses_the_systems() {
        BenchPlan plan = new BenchPlan(
                BenchPlan.casesOf(BenchPlan.Scope.QUICK, List.of()), 2, 1, List.of(), ClusterLayout.USUAL, null);
        List<BenchSystem> systems = Stream.of("a", "b")
                .map(name -> new BenchSystem(name, "1", List.of(name)))
                .toList();

        assertThat(Stream.of(1, 2).flatMap(round -> Turn.ofRound(round, systems, plan.experiments()).stream()))
                .map(turn -> turn.system().name() + " " + turn.experiments().size())
                .containsExactly("a 4", "b 4", "a 1", "b 1", "b 4", "a 4", "b 1", "a 1");
    }

    @Test
    void a_build_is_named_by_its_own_version() {
        assertThat(BenchSystem.versionIn("etcd Version: 3.7.1\nBinnacle Version: 0.1.0 (commit a)\n"))
                .isEqualTo("0.1.0 (commit a)");
        assertThat(BenchSystem.versionIn("etcd Version: 3.7.1\nGit SHA: a\n")).isEqualTo("3.7.1");
    }

    @Test
    void a_failed_request_of_the_go_client_counts_for_the_latency_but_not_for_the_rate() throws Exception {
        LoadResult result = GoClient.resultOf(List.of("reads 5 true", "lists 900 true", "reads 70 false"), "reads", 1);

        assertThat(List.of(result.ok(), result.failed(), result.latenciesUs().getMaxValue()))
                .containsExactly(1L, 1L, 70L);
    }

    private static Measurement measured(String benchCase, double perSecond, double errors) {
        return new Measurement(
                "etcd",
                benchCase,
                1,
                new TimeInterval(0, 1),
                Map.of(Metric.PER_SECOND, perSecond, Metric.ERRORS_PER_SECOND, errors));
    }

    private int bench(String... arguments) {
        return Main.run(
                Stream.concat(Stream.of("bench"), Arrays.stream(arguments)).toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    @Test
    void the_go_client_runs_in_three_settings_unless_the_command_line_has_one() {
        assertThat(ApiServerLoad.experiments(new GoClient(directory), Delays.NONE))
                .map(Experiment::delays)
                .containsOnly(Delays.NONE, new Delays(2, 3), new Delays(0, 20));
        assertThat(ApiServerLoad.experiments(new GoClient(directory), new Delays(1, 0)))
                .map(Experiment::delays)
                .containsOnly(new Delays(1, 0));
    }
}
