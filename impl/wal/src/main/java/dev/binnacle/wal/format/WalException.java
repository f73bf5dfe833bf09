package dev.binnacle.wal.format;

import org.jspecify.annotations.Nullable;

/** The log cannot be opened or written. The message is one line with the file, the index and what to do. */
public sealed class WalException extends RuntimeException permits LogDamagedException {
    private static final long serialVersionUID = 1;

    private final Reason reason;

    public WalException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        if ((reason == Reason.DAMAGED) != (getClass() == LogDamagedException.class)) {
            throw new IllegalArgumentException("damage is reported as a LogDamagedException, and nothing else is");
        }
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    public enum Reason {
        /** Another process has locked the directory. */
        LOCKED,
        /** The directory belongs to another cluster or member, or its log has another format. */
        FOREIGN,
        /** A later release has written the log, in a format that this one cannot read. */
        NEWER_FORMAT,
        /** Durable data is missing or was changed. The exception is a {@link LogDamagedException}. */
        DAMAGED,
        /** The disk is full. No acknowledged data is lost. */
        DISK_FULL,
        /** A read, write or force failed. */
        DISK_FAILED
    }
}
