package dev.binnacle.checker.report;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Writes a short summary of a run in Markdown: the number of each verdict, and the worst results. Names and values
 * stand only in blocks of code, where nothing is markup. The limits keep it below the 1 MiB that GitHub takes.
 */
public final class MarkdownSummary {
    private static final int RESULTS_MAX = 20;
    private static final int LINES_MAX = 30;
    private static final int LINE_LENGTH_MAX = 400;

    private MarkdownSummary() {}

    /** Appends the summary to the file, which need not exist. */
    public static void append(Path file, Collection<Report> reports, Collection<UnreadableFile> unreadable)
            throws IOException {
        List<Report> worstFirst = new ArrayList<>(reports);
        worstFirst.sort(Comparator.comparing(Report::verdict).reversed());
        Map<String, Integer> counts = new LinkedHashMap<>();
        List<String> results = new ArrayList<>();
        for (UnreadableFile each : unreadable) {
            counts.merge(UnreadableFile.WORD, 1, Integer::sum);
            results.add(UnreadableFile.WORD + "  " + each.reason());
        }
        for (Report report : worstFirst) {
            counts.merge(report.header().word(), 1, Integer::sum);
            results.add(results.size() < RESULTS_MAX ? report.text() : "");
        }
        StringJoiner heading = new StringJoiner(", ", "\n### binnacle check: ", "\n");
        counts.forEach((word, count) -> heading.add(count + " " + word));
        try (Writer out =
                ReportFiles.open(file, reports, unreadable, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write(heading.toString());
            for (String result : results.subList(0, Math.min(RESULTS_MAX, results.size()))) {
                out.write(codeBlock(shorten(result)));
            }
            if (results.size() > RESULTS_MAX) {
                out.write("\nThese are the worst " + RESULTS_MAX + " of " + results.size() + " results.\n");
            }
        }
    }

    private static String shorten(String text) {
        String start = text.lines()
                .limit(LINES_MAX)
                .map(line -> line.length() > LINE_LENGTH_MAX ? line.substring(0, LINE_LENGTH_MAX) + " ..." : line)
                .collect(Collectors.joining("\n"));
        return text.lines().count() > LINES_MAX ? start + "\n    ..." : start;
    }

    private static String codeBlock(String text) {
        String fence = "```";
        while (text.contains(fence)) {
            fence += "`";
        }
        return "\n" + fence + "text\n" + text + "\n" + fence + "\n";
    }
}
