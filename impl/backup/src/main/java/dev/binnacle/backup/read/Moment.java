package dev.binnacle.backup.read;

import java.time.Instant;

/** The state that a user asks for. */
public sealed interface Moment {
    /** The newest one. */
    record Newest() implements Moment {}

    /** The last one with this revision. */
    record AtRevision(long revision) implements Moment {}

    /** The last one that was reached by this time. */
    record AtTime(Instant time) implements Moment {}
}
