package dev.binnacle.reports.page;

import dev.binnacle.reports.compare.MeasurementTable;
import dev.binnacle.reports.compare.Median;
import dev.binnacle.reports.json.JsonText;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.FaultPlan;
import dev.binnacle.reports.run.Metric;
import dev.binnacle.reports.run.RunDirectory;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.TimelineSample;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The result of a run for programs: JSON and JUnit XML. */
final class MachineReadableReport {
    private MachineReadableReport() {}

    /** Returns {@code run.json} with additional data: coverage and unavailable windows, or the medians of a bench. */
    static String json(RunDirectory directory) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>(directory.run().json());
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
        String cases = run.validators().stream()
                .map(validator -> testCase(run, validator))
                .collect(Collectors.joining());
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"" + xml(CommonSections.title(run))
                + "\" tests=\""
                + run.validators().size() + "\" failures=\"" + count(run, RunVerdict.INVALID) + "\" errors=\""
                + count(run, RunVerdict.UNKNOWN) + "\" skipped=\"" + count(run, RunVerdict.NOT_APPLICABLE)
                + "\" timestamp=\""
                + run.timing().started() + "\" time=\"" + timeS(run.timing().durationMs()) + "\">\n" + cases
                + "</testsuite>\n";
    }

    private static String testCase(RunSummary run, ValidatorResult validator) {
        Long tookMs = validator.tookMs();
        String head = "  <testcase classname=\"" + run.identity().kind() + "\" name=\"" + xml(validator.name())
                + "\" time=\"" + timeS(tookMs == null ? 0 : tookMs) + "\"";
        String evidence = validator.details().stream().map(each -> "\n" + each).collect(Collectors.joining());
        return switch (validator.verdict()) {
            case VALID -> head + "/>\n";
            case NOT_APPLICABLE -> head + "><skipped message=\"" + xml(validator.summary()) + "\"/></testcase>\n";
            case INVALID -> head + ">" + failure("failure", validator, evidence) + "</testcase>\n";
            case UNKNOWN -> head + ">" + failure("error", validator, evidence) + "</testcase>\n";
        };
    }

    private static String failure(String element, ValidatorResult validator, String evidence) {
        return "<" + element + " message=\"" + xml(validator.summary()) + "\">" + xml(validator.summary() + evidence)
                + "</" + element + ">";
    }

    private static long count(RunSummary run, RunVerdict verdict) {
        return run.validators().stream()
                .filter(validator -> validator.verdict() == verdict)
                .count();
    }

    private static String timeS(long ms) {
        return String.format(Locale.ROOT, "%.3f", ms / 1e3);
    }

    /** Escapes text as for HTML; characters that XML does not allow become question marks. */
    private static String xml(String text) {
        return Html.text(text).replaceAll("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]", "?");
    }
}
