package dev.binnacle.spec.invariant;

import java.util.Objects;
import java.util.stream.Stream;

/** A violated property. The message starts with the name of the property in the specification. */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String property;

    public InvariantViolation(String property, String detail) {
        super(property + ": " + detail);
        this.property = property;
    }

    /** The property and what has happened; for any other exception, also the place in our code that has thrown it. */
    public static String describe(Throwable failure) {
        if (failure instanceof InvariantViolation) {
            return String.valueOf(failure.getMessage());
        }
        return propertyOf(failure) + ": " + Objects.requireNonNullElse(failure.getMessage(), "an exception")
                + Stream.of(failure.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("dev.binnacle.")
                                && !frame.getClassName().endsWith(".Invariant"))
                        .findFirst()
                        .map(frame -> " (thrown at " + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                        .orElse("");
    }

    /** The name of the violated property, or the type of any other exception. */
    public static String propertyOf(Throwable failure) {
        return failure instanceof InvariantViolation violation
                ? violation.property
                : failure.getClass().getSimpleName();
    }
}
