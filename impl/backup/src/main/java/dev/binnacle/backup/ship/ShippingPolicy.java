package dev.binnacle.backup.ship;

import java.time.Duration;

/**
 * @param interval between two files of changes, while the store changes
 * @param baseInterval after which a store that has changed gets a new base
 * @param partBytes size before compression from which a file is split; a few times as much is in memory
 * @param journalBytesMax of the memory for changes that wait for the target
 * @param mergeCount of the files of changes that are merged into one
 */
public record ShippingPolicy(
        Duration interval,
        Duration baseInterval,
        RetentionPolicy retention,
        int partBytes,
        long journalBytesMax,
        int mergeCount) {
    public static final Duration INTERVAL = Duration.ofSeconds(1);
    public static final Duration INTERVAL_MIN = Duration.ofMillis(100);

    /** Of the retention, and of the time between two bases. */
    public static final Duration DURATION_MIN = Duration.ofSeconds(1);

    public static final Duration BASE_INTERVAL = Duration.ofHours(6);

    /** A restore reads fewer files than this that are not merged, and 14 days need seven pages of a listing. */
    private static final int MERGE_COUNT = 200;

    /** With a sixteenth of the heap for the journal, from 4 to 64 MiB, and a sixteenth of that for a part. */
    public static ShippingPolicy of(
            Duration interval, Duration baseInterval, RetentionPolicy retention, long heapBytes) {
        long journalBytes = Math.max(4L << 20, Math.min(heapBytes / 16, 64L << 20));
        return new ShippingPolicy(
                interval, baseInterval, retention, (int) (journalBytes / 16), journalBytes, MERGE_COUNT);
    }

    /** The size after compression from which files are merged, however few they are. */
    long mergeBytes() {
        return Math.min(journalBytesMax / 2, 16L << 20);
    }

    /** An idle store gets new bases, too, so that a lifecycle rule never expires the last one. */
    long idleBaseIntervalMs() {
        long halfRetentionMs = retention.window().toMillis() / 2;
        return Math.max(
                baseInterval.toMillis(),
                Math.min(halfRetentionMs, Duration.ofDays(1).toMillis()));
    }
}
