package dev.binnacle.replication.config;

/** The member cannot start. The message is one line with the reason and the remedy. */
public class StartException extends Exception {
    private static final long serialVersionUID = 1;

    public StartException(String message) {
        super(message);
    }

    public StartException(String message, Throwable cause) {
        super(message, cause);
    }

    /** With the message of {@code exception}, which needs no addition but its place. */
    public static StartException of(String where, Exception exception) {
        String message = exception.getMessage() == null ? exception.getClass().getSimpleName() : exception.getMessage();
        return new StartException(where + message, exception);
    }
}
