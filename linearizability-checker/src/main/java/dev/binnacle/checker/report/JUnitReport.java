package dev.binnacle.checker.report;

import dev.binnacle.checker.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * Writes all verdicts of a run as JUnit XML, with one test case for each file: a violation is a failure, an undecided
 * history an error.
 */
public final class JUnitReport {
    private JUnitReport() {}

    /** Writes the file, replacing it. */
    public static void write(Path file, Collection<Report> reports) throws IOException {
        write(file, reports, List.of());
    }

    /** Writes the file with the verdicts and the files without one, which are errors. */
    public static void write(Path file, Collection<Report> reports, Collection<UnreadableFile> unreadable)
            throws IOException {
        StringBuilder cases = new StringBuilder();
        int failures = 0;
        int errors = unreadable.size();
        for (Report report : reports) {
            Report.ReportHeader header = report.header();
            String time = String.format(Locale.ROOT, "%.6f", header.checkNs() / 1e9);
            cases.append("  <testcase classname=\"")
                    .append(escape(header.model()))
                    .append("\" name=\"")
                    .append(escape(header.title()))
                    .append("\" time=\"")
                    .append(time)
                    .append("\">\n");
            if (header.verdict() != Verdict.LINEARIZABLE) {
                boolean isViolation = header.verdict() == Verdict.VIOLATION;
                failures += isViolation ? 1 : 0;
                errors += isViolation ? 0 : 1;
                String element = isViolation ? "failure" : "error";
                String text = String.join("\n", report.details());
                cases.append("    <" + element + " message=\"" + header.verdict() + "\">")
                        .append(escape(text))
                        .append("</" + element + ">\n");
            } else if (!report.details().isEmpty()) {
                cases.append("    <system-out>")
                        .append(escape(String.join("\n", report.details())))
                        .append("</system-out>\n");
            }
            cases.append("  </testcase>\n");
        }
        for (UnreadableFile each : unreadable) {
            cases.append("  <testcase classname=\"check\" name=\"")
                    .append(escape(each.title()))
                    .append("\">\n    <error message=\"" + UnreadableFile.WORD + "\">")
                    .append(escape(each.reason()))
                    .append("</error>\n  </testcase>\n");
        }
        Files.writeString(
                file,
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"binnacle check\" tests=\""
                        + (reports.size() + unreadable.size()) + "\" failures=\"" + failures + "\" errors=\"" + errors
                        + "\">\n" + cases
                        + "</testsuite>\n");
    }

    /** @deprecated pass {@link Report}s instead */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public static void write(Path file, List<Story> stories) throws IOException {
        write(file, Story.toReports(stories));
    }

    /** Escapes text and attributes. Characters that XML does not allow become question marks. */
    static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            switch (character) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '\n', '\t' -> escaped.append(character);
                default -> escaped.append(character < ' ' || character >= 0xFFFE ? '?' : character);
            }
        }
        return escaped.toString();
    }
}
