package dev.binnacle.node.corruption;

import dev.binnacle.replication.config.StartException;

/** The check at the start has found that the data of this member differs from that of another one. */
public final class DataDiffersException extends StartException {
    private static final long serialVersionUID = 1;

    DataDiffersException(String message) {
        super(message);
    }
}
