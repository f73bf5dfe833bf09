package dev.binnacle.backup.read;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A state cannot be read, because a file is missing or damaged. The message tells what can be restored in its place.
 */
public final class ReplayException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient BackupFile file;

    /** @param lastIntact null if it is not known */
    ReplayException(DamagedBackupException damage, BackupFile file, TimelineFolder folder, @Nullable Point lastIntact) {
        super(
                damage.getMessage()
                        + (lastIntact == null
                                ? ""
                                : "; the last state before it is " + StateFinder.offer(folder, lastIntact)
                                        + " (or --revision " + lastIntact.revision() + ")"),
                damage);
        this.file = file;
    }

    /** The base or the file of changes that could not be read. */
    public BackupFile file() {
        return file;
    }
}
