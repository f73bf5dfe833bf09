package dev.binnacle.spec.bytecode;

/** The executor does not know what some code does, so nothing can be proved about it. */
public final class UnknownCodeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UnknownCodeException(String message) {
        super(message);
    }
}
