package dev.binnacle.spec.invariant;

/** A violated property. The message starts with the name of the property in the specification. */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String property;

    public InvariantViolation(String property, String detail) {
        super(property + ": " + detail);
        this.property = property;
    }

    /** The name of the violated property, or the type of any other exception. */
    public static String propertyOf(Throwable failure) {
        return failure instanceof InvariantViolation violation
                ? violation.property
                : failure.getClass().getSimpleName();
    }
}
