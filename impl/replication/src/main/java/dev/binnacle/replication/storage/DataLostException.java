package dev.binnacle.replication.storage;

import dev.binnacle.replication.rules.Action;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.log.RecoveredLog;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This member lacks data that it once had. It may have forgotten a vote or an entry, and must not go on as it is. */
public final class DataLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Action action;
    private final transient List<URI> witnesses;
    private final boolean isOfFiles;

    private DataLostException(Action action, String finding, List<URI> witnesses, boolean isOfFiles) {
        super(finding);
        this.action = action;
        this.witnesses = List.copyOf(witnesses);
        this.isOfFiles = isOfFiles;
    }

    /** The members with these peer URLs know that the files are not the newest ones. The finding has no remedy. */
    public DataLostException(Action action, String finding, List<URI> witnesses) {
        this(action, finding, witnesses, false);
    }

    /** A loss that the leader has noticed. */
    public DataLostException(String finding) {
        this(Action.HEAL, finding, List.of());
    }

    public static DataLostException ofFiles(String finding) {
        return new DataLostException(Action.HEAL, finding, List.of(), true);
    }

    /** @param context begins the finding; may be empty */
    public static DataLostException ofOldDatabase(String context, long appliedIndex, RecoveredLog log) {
        return ofFiles(context + "the database is older than the log: it ends at entry " + appliedIndex
                + ", and the log begins after entry " + log.snapshot().index());
    }

    /** What the rule that has found the loss tells the member to do. */
    public Action action() {
        return action;
    }

    /** Whether the files are missing, damaged, or do not belong together. They may come back. */
    public boolean isOfFiles() {
        return isOfFiles;
    }

    public List<URI> witnesses() {
        return witnesses;
    }

    /** Returns nothing unless {@code failure} means that data is lost. */
    public static Optional<DataLostException> of(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> Optional.empty();
            case DataLostException lost -> Optional.of(lost);
            case LogDamagedException damaged -> Optional.of(ofFiles(damaged.finding()));
            case DatabaseDamagedException damaged -> Optional.of(ofFiles(damaged.finding()));
            default -> of(failure.getCause());
        };
    }
}
