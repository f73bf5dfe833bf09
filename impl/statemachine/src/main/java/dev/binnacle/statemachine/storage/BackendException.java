package dev.binnacle.statemachine.storage;

import org.jspecify.annotations.Nullable;

/**
 * The database cannot be opened, written or read. After a failed write the backend accepts no further writes, and
 * what it has flushed stays valid. The message names the database, the fault and the remedy.
 */
public sealed class BackendException extends RuntimeException
        permits DatabaseDamagedException, ReopeningNeededException {
    private static final long serialVersionUID = 1L;

    public BackendException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** An exception of the same type that reports this failure again, on the thread of the caller. */
    public BackendException again() {
        return new BackendException(String.valueOf(getMessage()), this);
    }
}
