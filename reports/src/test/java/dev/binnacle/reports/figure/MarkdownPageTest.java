package dev.binnacle.reports.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.reports.json.MalformedFileException;
import dev.binnacle.reports.run.Activity;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.FaultPlan;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.Measurement;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.OutcomeCounts;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunEnvironment;
import dev.binnacle.reports.run.RunIdentity;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.TimeInterval;
import dev.binnacle.reports.run.TimelineSample;
import dev.binnacle.reports.run.ValidatorResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarkdownPageTest {
    private static final String SYMPTOM = "an event was not delivered";
    private static final String NO_VIOLATION = "";

    @TempDir
    Path directory;

    private final List<RunDirectory> runs = new ArrayList<>();

    @Test
    void the_table_of_bugs_counts_the_runs_with_the_symptom_and_their_time() throws Exception {
        addRunsOfBug(List.of(SYMPTOM, NO_VIOLATION, SYMPTOM), NO_VIOLATION);

        assertThat(updateTableOfBugs().verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(Files.readString(page()))
                .contains("| fixed release | etcd 3.10.0 | Binnacle |")
                .contains("[lost](a.txt) | 3.5.2: found in 2 of 3 | 15 s | 3.5.9: VALID | VALID | VALID |");
    }

    @Test
    void a_violation_with_another_symptom_does_not_count_as_a_finding() throws Exception {
        addRunsOfBug(List.of(SYMPTOM, "an event came twice", NO_VIOLATION), NO_VIOLATION);

        MarkdownPage.Update update = updateTableOfBugs();

        assertThat(update.verdict()).isEqualTo(RunVerdict.INVALID);
        assertThat(update.reasons()).containsExactly("issue 7 was found in 1 of 3 runs of a.txt");
    }

    @Test
    void a_violation_on_the_fixed_release_makes_the_table_invalid() throws Exception {
        addRunsOfBug(List.of(SYMPTOM, SYMPTOM, SYMPTOM), SYMPTOM);

        assertThat(updateTableOfBugs().reasons()).containsExactly("a.txt is INVALID on etcd 3.5.9");
    }

    @Test
    void a_figure_without_its_runs_stays_as_it_was_and_is_unknown() throws Exception {
        addCampaign("etcd", "3.5.2", SYMPTOM);

        MarkdownPage.Update update = updateTableOfBugs();

        assertThat(update.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(update.reasons()).containsExactly("not updated: no run of a.txt on etcd 3.5.9");
        assertThat(Files.readString(page())).isEqualTo(pageWith("etcd-bugs bugs.list"));
    }

    @Test
    void a_bench_figure_has_the_medians_of_the_newest_bench_and_marks_where_binnacle_is_behind() throws Exception {
        addBench(2, 1_000, 1_500, 9_000);
        addBench(1, 1, 1, 1);

        update("bench pictures/puts.svg\nput p99Us p99 of <puts>");

        assertThat(Files.readString(page()))
                .startsWith("before\n")
                .contains("| p99 of <puts> | 1.50 ms | 500 µs | **3.00** | 2.0 to 18 | 3 |")
                .doesNotContain("old figure")
                .endsWith("<!-- end of figure -->\nafter\n");
        assertThat(textOfPicture("pictures/puts.svg")).contains("p99 of <puts>");
    }

    @Test
    void a_table_of_a_bench_needs_no_picture() throws Exception {
        addBench(2, 1_000, 1_500, 9_000);

        update("bench\nput p99Us p99");

        assertThat(Files.readString(page())).contains("| p99 | 1.50 ms |").doesNotContain("![");
    }

    @Test
    void a_bench_of_two_builds_has_the_ratio_and_the_interval_of_its_verdict() throws Exception {
        addBench("previous", "put", 1, 250, 250, 250, 250, 250, 250, 400);

        update("bench\nput p99Us p99");

        assertThat(Files.readString(page()))
                .contains("| measure | Binnacle | previous | cost ratio | interval | rounds |")
                .contains("| p99 | 250 µs | 500 µs | 0.50 | 0.50 to 0.80 | 7 |", "The builds are binnacle 0.1.0");
    }

    @Test
    void the_table_of_calls_has_the_time_for_a_call_and_begins_with_the_worst() throws Exception {
        List<BenchCase> calls = new ArrayList<>();
        List<Measurement> measurements = new ArrayList<>();
        Map.of("put", 8_000.0, "<get>", 500.0).forEach((call, perSecond) -> {
            calls.add(new BenchCase("call-" + call, call, new BenchCase.ClosedLoop(1, 64), 0));
            Map.of("binnacle", perSecond, "etcd", 1_000.0)
                    .forEach((system, rate) -> measurements.add(new Measurement(
                            system,
                            "call-" + call,
                            1,
                            new TimeInterval(0, 1),
                            Map.of(
                                    Metric.PER_SECOND,
                                    rate,
                                    Metric.CPU_US_PER_REQUEST,
                                    9.0,
                                    Metric.FIRST_PER_SECOND,
                                    system.equals("etcd") ? rate : rate / 3))));
        });
        addBench(1, calls, measurements);

        update("calls");

        assertThat(Files.readString(page()))
                .contains("The geometric mean of the ratios is 0.50, and 1.5 for the first calls.")
                .contains("Of the 2 rows, Binnacle is ahead over the whole range in 1, and etcd in 1.")
                .containsSubsequence(
                        "| \\<get\\> | 64 | 2.00 ms | 1.00 ms | **2.0** | 2.0 to 2.0 | 1.0 | 6.0 | 1 |",
                        "| put | 64 | 125 µs | 1.00 ms | 0.13 |");
    }

    @Test
    void of_several_cases_the_least_favourable_one_is_shown() throws Exception {
        addBench("put", 1, 50);
        addBench("go", 2, 400);

        update("bench\nput,go p99Us one\ngo,put p99Us other");

        assertThat(Files.readString(page())).contains("| one | 400 µs |", "| other | 400 µs |");
    }

    @Test
    void a_timeline_shows_both_systems() throws Exception {
        addCampaign("binnacle", "0.1.0", NO_VIOLATION);
        addCampaign("etcd", "3.7.1", NO_VIOLATION);

        update("timeline a.txt timeline.svg");

        assertThat(Files.readString(page())).contains("| etcd 3.7.1 | VALID | 1,200 | 3 | 9 | 2.50 s |");
        assertThat(textOfPicture("timeline.svg")).contains("Binnacle: successful", "etcd 3.7.1: successful");
    }

    @Test
    void a_second_update_changes_nothing_and_text_of_a_run_stays_text() throws Exception {
        addCampaign("etcd", "3|<b>", NO_VIOLATION);
        update("campaign-machine");
        String first = Files.readString(page());

        MarkdownPage.update(page(), runs);

        assertThat(Files.readString(page())).isEqualTo(first).contains("| etcd | 3\\|\\<b\\> |");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    pie                                  | 'pie' is not a figure
                    bench ../x.svg                       | '../x.svg' is not an SVG file in or below
                    campaign-machine -->;<!-- figure: x  | the figure does not end with
                    bench x.svg;put speed puts           | 'put speed puts' is not CASE METRIC LABEL
                    """)
    void a_malformed_figure_is_refused_with_its_line(String definition, String reason) {
        assertThatThrownBy(() -> update(definition.replace(';', '\n')))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageContaining("page.md:2: " + reason);
    }

    @Test
    void the_table_of_neighbours_has_the_worst_wait_of_the_seeds_that_both_systems_have_run() throws Exception {
        addNeighbour("binnacle", 1, 300);
        addNeighbour("binnacle", 2, 9_000);
        addNeighbour("etcd", 1, 700);

        update("neighbours");

        assertThat(Files.readString(page())).contains("| hot key | 300 ms | 700 ms | **no** | yes |");
    }

    private void addNeighbour(String system, long seed, long worstMs) {
        Histogram waits = new Histogram(3);
        waits.recordValue(1_000);
        waits.recordValue(1_000 * worstMs);
        RunSummary run = new RunSummary(
                new RunIdentity(RunIdentity.RunKind.CAMPAIGN, "id", "neighbours", seed),
                environment(system, "1"),
                new RunSummary.RunTiming(Instant.EPOCH, 10_000),
                List.of(ValidatorResult.of("neighbour-hot-key", RunVerdict.VALID, "", 1)),
                Activity.ofCampaign(List.of(), null, FaultPlan.NONE));
        var latency = new LatencyHistogram("neighbour-hot-key", new TimeInterval(0, 1), waits);
        runs.add(new RunDirectory(directory, run, List.of(), List.of(), List.of(latency), List.of()));
    }

    private Path page() {
        return directory.resolve("page.md");
    }

    private static String pageWith(String definition) {
        return "before\n<!-- figure: " + definition + " -->\nold figure\n<!-- end of figure -->\nafter\n";
    }

    private MarkdownPage.Update update(String definition) throws Exception {
        Files.writeString(page(), pageWith(definition));
        return MarkdownPage.update(page(), runs).get(0);
    }

    private MarkdownPage.Update updateTableOfBugs() throws Exception {
        Files.writeString(
                directory.resolve("bugs.list"),
                "# a comment\n7 | a.txt | 3.5.2 | 3.5.9 | ^watch: .*(not|never) delivered | lost\n");
        return update("etcd-bugs bugs.list");
    }

    private String textOfPicture(String path) throws Exception {
        var document = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(directory.resolve(path).toFile());
        return document.getDocumentElement().getTextContent();
    }

    private void addRunsOfBug(List<String> violationsOfAffected, String violationOfFixed) {
        violationsOfAffected.forEach(violation -> addCampaign("etcd", "3.5.2", violation));
        addCampaign("etcd", "3.5.9", violationOfFixed);
        addCampaign("etcd", "3.10.0", NO_VIOLATION);
        addCampaign("binnacle", "0.1.0", NO_VIOLATION);
    }

    private void addCampaign(String system, String version, String violation) {
        RunVerdict verdict = violation.isEmpty() ? RunVerdict.VALID : RunVerdict.INVALID;
        var workload = new Activity.WorkloadOutcomes("register", new OutcomeCounts(1_200, 3, 9));
        RunSummary run = new RunSummary(
                new RunIdentity(RunIdentity.RunKind.CAMPAIGN, "id", "scenario a.txt, on " + system, null),
                environment(system, version),
                new RunSummary.RunTiming(Instant.EPOCH, 10_000),
                List.of(ValidatorResult.of("watch", verdict, violation, 1)),
                Activity.ofCampaign(List.of(workload), null, FaultPlan.NONE));
        var outage = new TimelineSample.UnavailableWindow(new TimeInterval(0, 2_500_000_000L), "writes");
        runs.add(new RunDirectory(directory, run, List.of(), List.of(outage), List.of(), List.of()));
    }

    /** The p99 of etcd is 500 µs in each round. */
    private void addBench(long startedSeconds, double... binnacleP99Us) {
        addBench("put", startedSeconds, binnacleP99Us);
    }

    private void addBench(String benchCase, long startedSeconds, double... binnacleP99Us) {
        addBench("etcd", benchCase, startedSeconds, binnacleP99Us);
    }

    private void addBench(String other, String benchCase, long startedSeconds, double... binnacleP99Us) {
        List<Measurement> measurements = new ArrayList<>();
        TimeInterval interval = new TimeInterval(0, 1);
        for (int round = 1; round <= binnacleP99Us.length; round++) {
            measurements.add(new Measurement(
                    "binnacle", benchCase, round, interval, Map.of(Metric.P99_US, binnacleP99Us[round - 1])));
            measurements.add(new Measurement(other, benchCase, round, interval, Map.of(Metric.P99_US, 500.0)));
        }
        addBench(startedSeconds, List.of(), measurements);
    }

    private void addBench(long startedSeconds, List<BenchCase> cases, List<Measurement> measurements) {
        RunSummary run = new RunSummary(
                new RunIdentity(RunIdentity.RunKind.BENCH, "id", "", null),
                environment("binnacle", "0.1.0"),
                new RunSummary.RunTiming(Instant.ofEpochSecond(startedSeconds), 10_000),
                List.of(),
                Activity.ofBench(cases));
        runs.add(new RunDirectory(directory, run, List.of(), List.of(), List.of(), measurements));
    }

    private static RunEnvironment environment(String system, String version) {
        return new RunEnvironment(
                List.of(new TestedSystem(system, version, List.of("n1"), "")), "netns", List.of(), "", Map.of());
    }
}
