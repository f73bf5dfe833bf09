package dev.binnacle.checker.report;

import dev.binnacle.checker.Verdict;
import java.util.Optional;

/** Creates workflow commands that GitHub Actions shows beside the files. */
public final class GithubAnnotations {
    private GithubAnnotations() {}

    /** Returns one line, or empty for a linearizable history. */
    public static Optional<String> of(Report report) {
        Report.ReportHeader header = report.header();
        if (header.verdict() == Verdict.LINEARIZABLE) {
            return Optional.empty();
        }
        String level = header.verdict() == Verdict.VIOLATION ? "error" : "warning";
        String message = header.verdict() + "\n" + String.join("\n", report.sentences());
        return Optional.of("::" + level + " file=" + property(header.title()) + "::" + data(message));
    }

    /** Returns the line for a file that could not be read. */
    public static String of(String file, String reason) {
        return "::error file=" + property(file) + "::" + data(reason);
    }

    private static String data(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String property(String text) {
        return data(text).replace(":", "%3A").replace(",", "%2C");
    }
}
