package dev.binnacle.wal.format;

import dev.binnacle.wal.format.WalException.Reason;
import java.nio.file.Path;

/**
 * Data that the disk had confirmed is missing from the log or was changed. The member may have forgotten a vote or an
 * acknowledged entry, so it must not take part in the cluster with this log. Unlike the other failures of a log, this
 * one does not go away when the member starts again.
 *
 * <p>It is thrown only on proof: wrong contents or "no such file", seen twice. A call that fails proves nothing.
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

    /** Reads files, and may find them damaged. */
    @FunctionalInterface
    public interface Reading<T, E extends Exception> {
        T run() throws E;
    }

    /**
     * Runs {@code reading}, and runs it again if it finds damage. Only damage that is seen twice is reported, since one
     * call of a file system can give a wrong answer.
     */
    public static <T, E extends Exception> T ifSeenTwice(Reading<T, E> reading) throws E {
        try {
            return reading.run();
        } catch (LogDamagedException first) {
            return reading.run();
        }
    }

    /** Returns the message without its remedy, for a caller that knows a better one. */
    public String finding() {
        return finding;
    }
}
