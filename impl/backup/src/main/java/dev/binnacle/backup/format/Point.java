package dev.binnacle.backup.format;

import java.time.Instant;

/**
 * A state in the history of a cluster.
 *
 * @param index of the last log entry in it; in a backup of etcd, the revision
 * @param timeMs when the member that wrote it down had that state, since 1970
 */
public record Point(long index, long revision, long timeMs) {
    /** The revision and the time, for people. */
    public String describe() {
        return "revision " + revision + " (" + Instant.ofEpochMilli(timeMs) + ")";
    }
}
