package dev.binnacle.reports.page;

import dev.binnacle.cli.JUnitXml;
import dev.binnacle.reports.compare.MeasurementTable;
import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.json.JsonText;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.FaultPlan;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.TimelineSample;
import dev.binnacle.reports.run.ValidatorResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The result of a run for programs: JSON and JUnit XML. */
final class MachineReadableReport {
    private MachineReadableReport() {}

    /** Returns {@code run.json} with additional data: coverage and unavailable windows, or the medians of a bench. */
    static String json(RunDirectory directory) {
        Map<String, Object> json = JsonText.fieldsOf(directory.run());
        json.put("format", "binnacle-report");
        if (directory.run().isBench()) {
            json.put("medians", medians(directory));
        } else {
            json.put("coverage", coverage(directory));
            json.put(
                    "unavailableS",
                    directory.samples(TimelineSample.UnavailableWindow.class).stream()
                            .map(window -> window.interval().seconds())
                            .toList());
        }
        return JsonText.lines(json);
    }

    private static List<Object> coverage(RunDirectory directory) {
        FaultCoverage coverage = FaultCoverage.of(directory);
        List<FaultPlan.RequiredFault> unmet = coverage.unmet();
        List<Object> rows = new ArrayList<>();
        for (String fault : coverage.faultNames()) {
            for (String role : coverage.roles()) {
                if (coverage.injectedCount(fault, role) > 0) {
                    rows.add(Map.of(
                            "fault",
                            fault,
                            "role",
                            role,
                            "applied",
                            coverage.injectedCount(fault, role),
                            "verified",
                            coverage.verifiedCount(fault, role)));
                }
            }
        }
        unmet.forEach(required -> rows.add(Map.of(
                "fault",
                required.fault(),
                "role",
                required.role() == null ? "any" : required.role(),
                "missing",
                required.count())));
        return rows;
    }

    private static List<Object> medians(RunDirectory directory) {
        MeasurementTable measurements = MeasurementTable.of(directory);
        List<Object> rows = new ArrayList<>();
        for (TestedSystem system : directory.run().environment().systems()) {
            for (BenchCase benchCase : directory.run().activity().cases()) {
                Map<String, Object> metrics = new LinkedHashMap<>();
                for (Metric metric : Metric.values()) {
                    double[] rounds = measurements.rounds(system.name(), benchCase.name(), metric);
                    if (rounds.length > 0) {
                        metrics.put(metric.toString(), Median.of(rounds));
                    }
                }
                if (!metrics.isEmpty()) {
                    rows.add(Map.of("system", system.name(), "case", benchCase.name(), "metrics", metrics));
                }
            }
        }
        return rows;
    }

    /** Each validator is a test case: INVALID becomes a failure, UNKNOWN an error, NOT_APPLICABLE a skipped test. */
    static String junit(RunDirectory directory) {
        RunSummary run = directory.run();
        return new JUnitXml(
                        CommonSections.title(run),
                        run.timing().started(),
                        Duration.ofMillis(run.timing().durationMs()),
                        run.validators().stream().map(each -> caseOf(run, each)).toList())
                .text();
    }

    private static JUnitXml.TestCase caseOf(RunSummary run, ValidatorResult validator) {
        JUnitXml.Outcome outcome = switch (validator.verdict()) {
            case VALID -> JUnitXml.Outcome.PASSED;
            case INVALID -> JUnitXml.Outcome.FAILED;
            case UNKNOWN -> JUnitXml.Outcome.ERROR;
            case NOT_APPLICABLE -> JUnitXml.Outcome.SKIPPED;
        };
        return new JUnitXml.TestCase(
                run.identity().kind().toString(),
                validator.name(),
                Duration.ofMillis(Objects.requireNonNullElse(validator.tookMs(), 0L)),
                outcome,
                Stream.concat(Stream.of(validator.summary()), validator.details().stream())
                        .toList());
    }
}
