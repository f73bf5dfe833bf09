package dev.binnacle.replication.storage;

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

    private final Evidence evidence;
    private final transient List<URI> witnesses;

    /** What shows the loss. */
    public enum Evidence {
        /** The files are missing, damaged, or do not belong together. They may come back. */
        FILES,
        /** The files are in order, but other members know that they are not the newest ones of this member. */
        PEERS,
        /** As {@link #PEERS}, but the member has begun a new, empty cluster with other members. */
        FORMER_CLUSTER,
        /** No client has written to the member. It sets its files aside, and looks for its cluster again. */
        UNUSED_FILES,
        /** The member serves with a log that its cluster has outgrown. Only an operator may give up its writes. */
        OUTGROWN
    }

    /** @param finding has no remedy, here and below */
    public DataLostException(Evidence evidence, String finding, List<URI> witnesses) {
        super(finding);
        this.evidence = evidence;
        this.witnesses = List.copyOf(witnesses);
    }

    /** A loss that the leader has noticed. */
    public DataLostException(String finding) {
        this(finding, List.of());
    }

    /** A loss that the members with these peer URLs have noticed. */
    public DataLostException(String finding, List<URI> witnesses) {
        this(Evidence.PEERS, finding, witnesses);
    }

    public static DataLostException ofFiles(String finding) {
        return new DataLostException(Evidence.FILES, finding, List.of());
    }

    /** @param context begins the finding; may be empty */
    public static DataLostException ofOldDatabase(String context, long appliedIndex, RecoveredLog log) {
        return ofFiles(context + "the database is older than the log: it ends at entry " + appliedIndex
                + ", and the log begins after entry " + log.snapshot().index());
    }

    public Evidence evidence() {
        return evidence;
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
