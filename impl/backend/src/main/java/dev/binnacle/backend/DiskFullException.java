package dev.binnacle.backend;

import org.jspecify.annotations.Nullable;

/** A write did not fit on the disk. The database is unchanged, and the write can be repeated. */
final class DiskFullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DiskFullException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
