package dev.binnacle.datadir;

import dev.binnacle.backend.DatabaseDamagedException;
import dev.binnacle.wal.format.LogDamagedException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This member lacks data that it once had. It may have forgotten a vote or an entry, and must not go on as it is. */
public final class DataLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<URI> witnesses;

    /** @param finding what is wrong, without a remedy */
    public DataLostException(String finding) {
        this(finding, List.of());
    }

    /** @param witnesses the peer URLs of members that say so, if the files themselves are in order */
    public DataLostException(String finding, List<URI> witnesses) {
        super(finding);
        this.witnesses = List.copyOf(witnesses);
    }

    public List<URI> witnesses() {
        return witnesses;
    }

    /** Returns nothing unless {@code failure} means that data is lost. */
    public static Optional<DataLostException> of(@Nullable Throwable failure) {
        if (failure instanceof DataLostException lost) {
            return Optional.of(lost);
        } else if (failure instanceof LogDamagedException damaged) {
            return Optional.of(new DataLostException(damaged.finding()));
        } else if (failure instanceof DatabaseDamagedException damaged) {
            return Optional.of(new DataLostException(damaged.finding()));
        }
        return failure == null ? Optional.empty() : of(failure.getCause());
    }
}
