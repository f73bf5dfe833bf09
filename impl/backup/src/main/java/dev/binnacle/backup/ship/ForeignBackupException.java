package dev.binnacle.backup.ship;

import java.io.IOException;

/** The target holds the backup of another cluster, so nothing is written there. */
public final class ForeignBackupException extends IOException {
    private static final long serialVersionUID = 1L;

    ForeignBackupException(String message) {
        super(message);
    }
}
