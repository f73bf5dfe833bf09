package dev.binnacle.checker.report;

import dev.binnacle.checker.explain.Attempt;
import dev.binnacle.history.HistorySource;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;

/**
 * Writes a report as one self-contained page with the explanation and a lane for each client. The page opens from a
 * file and loads nothing.
 */
public final class HtmlReport {
    private static final String META_PLACEHOLDER = "@META@";
    private static final String COLUMNS_PLACEHOLDER = "@COLUMNS@";
    /** States are included for orders of at most this many operations. */
    public static final int STATES_MAX = 5_000;

    private HtmlReport() {}

    /** Writes the page. Replaces the file unless {@code options} say otherwise. */
    public static void write(Path file, Report report, OpenOption... options) throws IOException {
        String template = template();
        int meta = template.indexOf(META_PLACEHOLDER);
        int columns = template.indexOf(COLUMNS_PLACEHOLDER);
        LaneAssignment lanes = LaneAssignment.of(report.timeline());
        Report.Witness witness = report.witness().get();
        try (Writer out = ReportFiles.open(file, List.of(report), List.of(), options)) {
            out.write(template, 0, meta);
            writeMeta(out, report, lanes, witness.states());
            out.write(template, meta + META_PLACEHOLDER.length(), columns - meta - META_PLACEHOLDER.length());
            writeColumns(out, report.timeline(), lanes, witness.positions());
            out.write(template.substring(columns + COLUMNS_PLACEHOLDER.length()));
        }
    }

    private static String template() throws IOException {
        try (InputStream in = HtmlReport.class.getResourceAsStream("page.html")) {
            if (in == null) {
                throw new FileNotFoundException("page.html is missing from the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void writeMeta(Writer out, Report report, LaneAssignment lanes, List<String[]> states)
            throws IOException {
        Timeline timeline = report.timeline();
        Report.ReportHeader header = report.header();
        Report.Core core = report.core();
        PageAxis axis = new PageAxis(timeline);
        out.write(
                "{\"verdict\":" + JsonStrings.quote(header.word()) + ",\"title\":" + JsonStrings.quote(header.title()));
        out.write(",\"model\":" + JsonStrings.quote(header.model()) + ",\"checked\":"
                + JsonStrings.quote(DurationFormat.format(header.checkNs())));
        out.write(",\"operations\":" + timeline.size() + ",\"unit\":" + JsonStrings.quote(axis.unitName()));
        // As text, because the nanoseconds since 1970 exceed the exact integers of JavaScript.
        out.write(",\"start\":\"" + axis.start() + "\",\"faults\":" + faults(axis));
        out.write(",\"wallClock\":" + JsonStrings.quote(axis.wallClock()));
        out.write(",\"lanes\":" + JsonStrings.quoteAll(lanes.names()) + ",\"sentences\":"
                + JsonStrings.quoteAll(report.sentences()));
        out.write(",\"core\":" + core.operations() + ",\"failing\":" + core.failing() + ",\"blamed\":" + core.blamed()
                + ",\"base\":" + JsonStrings.quote(core.base()));
        out.write(",\"coreClients\":"
                + JsonStrings.quoteAll(core.operations().stream()
                        .map(operation -> LaneAssignment.clientName(timeline, operation))
                        .toList()));
        out.write(",\"attempts\":[");
        String comma = "";
        for (Attempt attempt : core.attempts()) {
            out.write(comma + "[" + JsonStrings.quoteAll(attempt.steps()) + ","
                    + JsonStrings.quoteAll(attempt.blocked()) + "]");
            comma = ",";
        }
        out.write("],\"states\":[");
        comma = "";
        for (String[] beforeAndAfter : states) {
            out.write(comma + (beforeAndAfter.length == 0 ? "null" : JsonStrings.quoteAll(List.of(beforeAndAfter))));
            comma = ",";
        }
        out.write("],\"labels\":[");
        comma = "";
        for (Timeline.Label label : timeline.labels()) {
            String text = label.text().length() > 300 ? label.text().substring(0, 300) + " ..." : label.text();
            out.write(comma + "[" + JsonStrings.quote(text) + "," + JsonStrings.quote(label.key()) + ","
                    + label.kind().ordinal() + "]");
            comma = ",";
        }
        out.write("]}");
    }

    private static String faults(PageAxis axis) {
        long start = axis.start();
        StringJoiner faults = new StringJoiner(",", "[", "]");
        for (HistorySource.Fault fault : axis.faults()) {
            faults.add("[" + JsonStrings.quote(fault.text()) + "," + (fault.startNs() - start) + ","
                    + (fault.endNs() - start) + "]");
        }
        return faults.toString();
    }

    private static void writeColumns(Writer out, Timeline timeline, LaneAssignment lanes, int[] positions)
            throws IOException {
        VarintWriter bytes = new VarintWriter();
        Base64.Encoder encoder = Base64.getEncoder();
        PageAxis axis = new PageAxis(timeline);
        long previousCall = axis.start();
        for (int operation = 0; operation < timeline.size(); operation++) {
            long call = Math.max(previousCall, axis.position(operation, false));
            boolean hasReturned = timeline.returnNs(operation) != Long.MAX_VALUE;
            bytes.write(call - previousCall);
            bytes.write(hasReturned ? Math.max(0, axis.position(operation, true) - call) + 1 : 0);
            bytes.write(lanes.lane(operation));
            bytes.write(timeline.label(operation));
            bytes.write(positions.length == 0 ? 0 : positions[operation] + 1L);
            previousCall = call;
            if (bytes.size() > 1 << 16) {
                out.write(encoder.encodeToString(bytes.takeTriples()));
            }
        }
        out.write(encoder.encodeToString(bytes.takeAll()));
    }
}
