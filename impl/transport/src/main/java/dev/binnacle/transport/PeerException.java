package dev.binnacle.transport;

/** A request to another member failed. */
public final class PeerException extends RuntimeException {

    public enum Kind {
        /** There was no connection, or it broke before the response arrived. The request may have been executed. */
        UNREACHABLE,
        /** No response arrived in time. The request may have been executed. */
        TIMEOUT,
        /** The other member refused the request. The message is the text it sent. */
        REFUSED
    }

    private final Kind kind;

    public PeerException(Kind kind, String message) {
        // No stack trace: it would show the event loop, not the caller.
        super(message, null, false, false);
        this.kind = kind;
    }

    /** For {@link Kind#REFUSED}: exactly what the other member has sent. */
    public String refusal() {
        return String.valueOf(getMessage());
    }

    public Kind kind() {
        return kind;
    }
}
