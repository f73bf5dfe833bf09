package dev.binnacle.statemachine.storage;

import java.io.IOException;

/** A snapshot is damaged, incomplete or of an unsupported format. */
public final class SnapshotException extends IOException {
    private static final long serialVersionUID = 1L;

    public SnapshotException(String problem) {
        super("the snapshot " + problem);
    }
}
