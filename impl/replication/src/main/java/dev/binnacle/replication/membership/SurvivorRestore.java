package dev.binnacle.replication.membership;

import dev.binnacle.statemachine.members.RestoreClock;
import java.io.IOException;
import java.time.Instant;

/**
 * A founding with the data that one member, the survivor, has of the former cluster. Data is outdated if it was not
 * restored since the operator's decision. A restore takes its term from the clock, so the term tells that, and the
 * same flags never restore twice.
 */
public interface SurvivorRestore {
    String survivorName();

    Instant decidedAt();

    default boolean isOutdated(long term) {
        return term < RestoreClock.termAt(decidedAt().toEpochMilli());
    }

    /** Leaves an empty data dir, and deletes nothing. The survivor later restores from what it has set aside. */
    void setAside() throws IOException;

    /** Completes what a crash or a failure has interrupted. Comes before each look at the files. */
    void resume() throws IOException;
}
