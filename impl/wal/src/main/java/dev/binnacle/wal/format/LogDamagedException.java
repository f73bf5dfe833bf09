package dev.binnacle.wal.format;

import dev.binnacle.wal.format.WalException.Reason;
import java.nio.file.Path;

/**
 * Data that the disk had confirmed is missing from the log or was changed. The member may have forgotten a vote or an
 * acknowledged entry, so it must not take part in the cluster with this log. Unlike the other failures of a log, this
 * one does not go away when the member starts again.
 */
public final class LogDamagedException extends WalException {
    private static final long serialVersionUID = 1;
    private static final String REMEDY =
            "when this member starts, it gets its data from the other members (for the only member of a cluster:"
                    + " restore a backup)";

    private final String finding;

    /** @param problem continues a sentence that begins with the path, such as "is missing" */
    public LogDamagedException(Path path, String problem) {
        super(Reason.DAMAGED, path + " " + problem + "; " + REMEDY, null);
        this.finding = path + " " + problem;
    }

    /** Returns the message without its remedy, for a caller that knows a better one. */
    public String finding() {
        return finding;
    }
}
