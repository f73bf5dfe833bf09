package dev.binnacle.checker.report;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** Writes all verdicts of a run as one JSON document. */
public final class JsonReport {
    private JsonReport() {}

    /** Writes the file, replacing it. */
    public static void write(Path file, Collection<Report> reports) throws IOException {
        write(file, reports, List.of());
    }

    /** Writes the file with the verdicts and the files without one. */
    public static void write(Path file, Collection<Report> reports, Collection<UnreadableFile> unreadable)
            throws IOException {
        StringBuilder json = new StringBuilder("{\"format\":\"binnacle-verdicts\",\"version\":1,\"verdicts\":[");
        String comma = "";
        for (Report report : reports) {
            Report.ReportHeader header = report.header();
            json.append(comma)
                    .append("\n{\"file\":")
                    .append(JsonStrings.quote(header.title()))
                    .append(",\"model\":")
                    .append(JsonStrings.quote(header.model()))
                    .append(",\"guarantee\":")
                    .append(JsonStrings.quote(header.guarantee().isEmpty() ? "linearizable" : header.guarantee()))
                    .append(",\"verdict\":")
                    .append(JsonStrings.quote(header.word()))
                    .append(",\"operations\":")
                    .append(report.timeline().size())
                    .append(",\"judged\":")
                    .append(report.judgedCount())
                    .append(",\"checkNs\":")
                    .append(header.checkNs())
                    .append(",\"failing\":")
                    .append(report.core().failing())
                    .append(",\"blamed\":")
                    .append(report.core().blamed())
                    .append(",\"core\":")
                    .append(report.core().operations())
                    .append(",\"sentences\":")
                    .append(JsonStrings.quoteAll(report.sentences()))
                    .append(",\"notJudged\":")
                    .append(JsonStrings.quoteAll(report.notJudged()))
                    .append('}');
            comma = ",";
        }
        for (UnreadableFile each : unreadable) {
            json.append(comma)
                    .append("\n{\"file\":")
                    .append(JsonStrings.quote(each.title()))
                    .append(",\"verdict\":\"" + UnreadableFile.WORD + "\",\"sentences\":")
                    .append(JsonStrings.quoteAll(List.of(each.reason())))
                    .append('}');
            comma = ",";
        }
        try (Writer out = ReportFiles.open(file, reports, unreadable)) {
            out.append(json).append("\n]}\n");
        }
    }
}
