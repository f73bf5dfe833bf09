package dev.binnacle.wal.log;

import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.format.WalException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** Turns the cause of a failed write into a {@link WalException} with one line for the operator. */
final class WriteFailure {
    private WriteFailure() {}

    static WalException toWalException(Path file, long lastIndex, Throwable cause) {
        if (cause instanceof WalException walException) {
            return walException;
        }
        String description = "cannot write " + file + " after entry " + lastIndex + ": " + cause;
        if (isOutOfSpace(cause)) {
            return new WalException(
                    Reason.DISK_FULL,
                    description + "; no acknowledged data is lost: free space on this disk and start the member again",
                    cause);
        }
        return new WalException(
                Reason.DISK_FAILED,
                description
                        + "; no acknowledged data is lost, but the disk may be failing: check it (kernel log, free"
                        + " space) before starting the member again",
                cause);
    }

    /** The JDK has no exception type for ENOSPC and EDQUOT, only the operating system's messages. */
    private static boolean isOutOfSpace(Throwable cause) {
        String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        return cause instanceof IOException
                && (message.contains("no space left") || message.contains("quota exceeded"));
    }
}
