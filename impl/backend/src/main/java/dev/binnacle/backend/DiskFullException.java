package dev.binnacle.backend;

import dev.binnacle.statemachine.storage.ReopeningNeededException;
import org.jspecify.annotations.Nullable;

/** A write did not fit on the disk. The database is unchanged, and the write can be repeated. */
final class DiskFullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isQuota;

    DiskFullException(String message, boolean isQuota, @Nullable Throwable cause) {
        super(message, cause);
        this.isQuota = isQuota;
    }

    /** Whether the write can be repeated only after a {@link ReopeningNeededException}. */
    boolean isQuota() {
        return isQuota;
    }
}
