package dev.binnacle.spec.script;

import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.regex.Pattern;

/** Tells violations apart. Those of one property are alike, but exceptions only if their texts are. */
public final class Outcomes {
    /** The property that an exception or a failed assertion behind an adapter violates. */
    public static final String NO_EXCEPTION = "NoException";

    /** A place in a source file is kept as group 1. Other numbers and addresses differ between runs of one failure. */
    private static final Pattern NUMBERS = Pattern.compile(
            "(\\.[a-z]{1,5}:\\d+|\", line \\d+|[A-Z]\\d{3,})|(?:0x|@)\\p{XDigit}++|-?\\d++(?:[, ]++-?\\d++)*+");

    private Outcomes() {}

    static String of(Throwable violation) {
        String property = InvariantViolation.propertyOf(violation);
        if (!isException(violation)) {
            return property;
        }
        String text = InvariantViolation.describe(violation)
                .replaceFirst("^" + NO_EXCEPTION + ": m\\d stops with", NO_EXCEPTION + ":");
        return NUMBERS.matcher(text).replaceAll(number -> number.group(1) == null ? "N" : "$1");
    }

    static boolean isException(Throwable violation) {
        return !(violation instanceof InvariantViolation)
                || InvariantViolation.propertyOf(violation).equals(NO_EXCEPTION);
    }
}
