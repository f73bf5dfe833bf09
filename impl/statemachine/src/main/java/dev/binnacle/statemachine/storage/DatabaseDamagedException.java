package dev.binnacle.statemachine.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A file of the database is damaged, truncated or missing, so that the member must get its data from elsewhere. It is
 * thrown when the database is opened or read. An open backend also reports it through {@link DurableState#failure}.
 *
 * <p>It is thrown only on proof: wrong contents or "no such file", seen twice. A call that fails proves nothing.
 */
public final class DatabaseDamagedException extends BackendException {
    private static final long serialVersionUID = 1L;

    private final String finding;

    /** @param finding what is wrong with which file, without a remedy */
    public DatabaseDamagedException(String finding, @Nullable Throwable cause) {
        super(
                finding + "; check the disk. A member gets its data again from a majority of the others; without one,"
                        + " restore a backup",
                cause);
        this.finding = finding;
    }

    /** @param what describes the damage */
    public static DatabaseDamagedException of(Path database, String what, @Nullable Throwable cause) {
        return new DatabaseDamagedException("database " + database + " is damaged (" + what + ")", cause);
    }

    /** Returns the message without its remedy, for a caller that knows a better one. */
    public String finding() {
        return finding;
    }

    @Override
    public DatabaseDamagedException again() {
        return new DatabaseDamagedException(finding, this);
    }
}
