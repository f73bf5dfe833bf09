package dev.binnacle.cli;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations in Go's notation, such as {@code 300ms}, {@code 1.5h}, {@code 2h45m} and {@code 0}. */
public final class GoDuration {
    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d*)?|\\.\\d+)(ns|us|µs|ms|s|m|h)");

    private GoDuration() {}

    /** Returns nanoseconds, or nothing if {@code text} is not a duration. */
    public static Optional<Long> parseNs(String text) {
        if (text.equals("0")) {
            return Optional.of(0L);
        }
        boolean isNegative = text.startsWith("-");
        String rest = isNegative || text.startsWith("+") ? text.substring(1) : text;
        long totalNs = 0;
        Matcher part = PART.matcher(rest);
        int end = 0;
        try {
            while (end < rest.length() && part.find(end) && part.start() == end) {
                totalNs = Math.addExact(totalNs, multiply(part.group(1), unitNs(part.group(2))));
                end = part.end();
            }
        } catch (ArithmeticException | NumberFormatException tooLarge) {
            return Optional.empty();
        }
        boolean isWhole = !rest.isEmpty() && end == rest.length();
        return isWhole ? Optional.of(isNegative ? -totalNs : totalNs) : Optional.empty();
    }

    /** Whole numbers need no {@link BigDecimal}, whose first use takes 25 ms. */
    private static long multiply(String number, long unitNs) {
        return number.contains(".")
                ? new BigDecimal(number)
                        .multiply(BigDecimal.valueOf(unitNs))
                        .toBigInteger()
                        .longValueExact()
                : Math.multiplyExact(Long.parseLong(number), unitNs);
    }

    private static long unitNs(String unit) {
        return switch (unit) {
            case "ns" -> 1L;
            case "us", "µs" -> 1_000L;
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            default -> 3_600_000_000_000L;
        };
    }
}
