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
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.jspecify.annotations.Nullable;

/** The result of a run for programs: JSON and JUnit XML. */
final class MachineReadableReport {
    private static final Map<RunVerdict, String> ELEMENTS =
            Map.of(RunVerdict.INVALID, "failure", RunVerdict.UNKNOWN, "error", RunVerdict.NOT_APPLICABLE, "skipped");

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
    static String junit(RunDirectory directory) throws IOException {
        RunSummary run = directory.run();
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", allowed(CommonSections.title(run)));
            xml.writeAttribute("tests", String.valueOf(run.validators().size()));
            xml.writeAttribute("failures", String.valueOf(count(run, RunVerdict.INVALID)));
            xml.writeAttribute("errors", String.valueOf(count(run, RunVerdict.UNKNOWN)));
            xml.writeAttribute("skipped", String.valueOf(count(run, RunVerdict.NOT_APPLICABLE)));
            xml.writeAttribute("timestamp", run.timing().started().toString());
            xml.writeAttribute("time", timeS(run.timing().durationMs()));
            for (ValidatorResult validator : run.validators()) {
                writeCase(xml, run, validator);
            }
            xml.writeCharacters("\n");
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IOException("cannot write JUnit XML for " + directory.path(), e);
        }
        return text + "\n";
    }

    private static void writeCase(XMLStreamWriter xml, RunSummary run, ValidatorResult validator)
            throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", run.identity().kind().toString());
        xml.writeAttribute("name", allowed(validator.name()));
        xml.writeAttribute("time", timeS(Objects.requireNonNullElse(validator.tookMs(), 0L)));
        String element = ELEMENTS.get(validator.verdict());
        if (element != null) {
            xml.writeStartElement(element);
            xml.writeAttribute("message", allowed(validator.summary()));
            xml.writeCharacters(allowed(validator.summary()));
            for (String detail : validator.details()) {
                xml.writeCharacters("\n" + allowed(detail));
            }
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static long count(RunSummary run, RunVerdict verdict) {
        return run.validators().stream()
                .filter(validator -> validator.verdict() == verdict)
                .count();
    }

    private static String timeS(long ms) {
        return String.format(Locale.ROOT, "%.3f", ms / 1e3);
    }

    /** The writer would pass on the characters that XML cannot express. */
    private static String allowed(String text) {
        return text.replaceAll("[^\\t\\n\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "?");
    }
}
