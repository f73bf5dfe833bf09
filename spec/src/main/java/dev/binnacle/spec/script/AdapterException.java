package dev.binnacle.spec.script;

/** The adapter of a Raft has failed, so there is no verdict on that Raft. */
public final class AdapterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public AdapterException(String message) {
        super(message);
    }
}
