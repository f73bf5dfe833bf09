package dev.binnacle.backend;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A file of the database is damaged, truncated or missing, so that the member must get its data from elsewhere. It is
 * thrown when the database is opened or read. An open backend also reports it through {@link DurableBackend#failure}.
 */
public final class DatabaseDamagedException extends BackendException {
    private static final long serialVersionUID = 1L;

    public DatabaseDamagedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** @param what describes the damage */
    static DatabaseDamagedException of(Path database, String what, @Nullable Throwable cause) {
        return new DatabaseDamagedException(
                "database " + database + " is damaged (" + what.replace("; ", ", ")
                        + "); check the disk. A member gets its data again from a"
                        + " majority of the others; without one, restore a backup",
                cause);
    }

    @Override
    public DatabaseDamagedException again() {
        return new DatabaseDamagedException(String.valueOf(getMessage()), this);
    }
}
