package dev.binnacle.transport;

/**
 * Why a connection to a peer has ended, or could not be opened.
 *
 * @param reason the text for an operator
 */
public record ConnectionFailure(Kind kind, String reason) {
    /** Before the first failure. */
    public static final ConnectionFailure NONE = new ConnectionFailure(Kind.NONE, "");

    public enum Kind {
        NONE,
        /** The peer was not reached or has not answered, or the connection was closed. */
        DISCONNECTED,
        /** TLS or the handshake of the members has ruled the connection out. A closed port is not a refusal. */
        REFUSED
    }
}
