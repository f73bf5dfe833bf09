package dev.binnacle.reports.figure;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** Fragments of Markdown. All text from a run must pass through {@link #text}. */
final class Markdown {
    private Markdown() {}

    static String text(String text) {
        return text.replaceAll("\\s+", " ").replaceAll("[\\\\`*_\\[\\]<>|&~$]", "\\\\$0");
    }

    static String tableHead(String... titles) {
        return row(List.of(titles)) + "|" + "---|".repeat(titles.length) + "\n";
    }

    static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** Rounds to three significant digits. */
    static String number(double value) {
        return number(value, 3);
    }

    static String number(double value, int digitCount) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(digitCount));
        int decimalCount = value == 0 ? 0 : Math.max(0, digitCount - rounded.precision() + rounded.scale());
        return String.format(Locale.ENGLISH, "%,." + decimalCount + "f", rounded);
    }

    static String count(long value) {
        return String.format(Locale.ENGLISH, "%,d", value);
    }
}
