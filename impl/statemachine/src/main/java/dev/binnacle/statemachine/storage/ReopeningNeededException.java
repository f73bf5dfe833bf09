package dev.binnacle.statemachine.storage;

import org.jspecify.annotations.Nullable;

/**
 * A disk quota was exceeded, and there is room again. A database may go on by itself after a full disk, but after a
 * quota it writes nothing until it is opened again. The files are intact, and the log has the writes that they lack.
 */
public final class ReopeningNeededException extends BackendException {
    private static final long serialVersionUID = 1L;

    public ReopeningNeededException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    public ReopeningNeededException again() {
        return new ReopeningNeededException(String.valueOf(getMessage()), this);
    }
}
