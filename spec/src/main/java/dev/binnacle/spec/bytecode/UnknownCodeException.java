package dev.binnacle.spec.bytecode;

/** The executor does not know what some code does, so nothing can be proved about it. */
public final class UnknownCodeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UnknownCodeException(String message) {
        super(message);
    }

    /** The same refusal with a line of Java, unless it already has one. */
    UnknownCodeException at(Method method, int position) {
        return String.valueOf(getMessage()).contains(".java:")
                ? this
                : new UnknownCodeException(getMessage() + " in " + method.describe(position));
    }
}
