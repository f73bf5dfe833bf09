package dev.binnacle.datadir.disk;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The log of a stopped member is missing, damaged or of another database, so its last writes are unknown. */
public final class UnusableLogException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param finding has no remedy, because that depends on the command */
    UnusableLogException(String finding, @Nullable Throwable cause) {
        super(finding, cause);
    }

    /** For a command that has the option {@code --without-wal}, and takes the place of the log in {@code walOption}. */
    public IOException withRemedy(String walOption) {
        return new IOException(
                getMessage() + ". If the member has a --wal-dir, name it with " + walOption + ". If its log is lost,"
                        + " --without-wal reads the database alone, which may lack the last writes",
                this);
    }
}
