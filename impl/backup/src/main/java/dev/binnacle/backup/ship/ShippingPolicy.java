package dev.binnacle.backup.ship;

import java.time.Duration;

/**
 * @param retention how far back every point stays restorable
 * @param baseInterval after which a store that has changed gets a new base
 * @param partBytes size before compression from which a file is split; a few times as much is in memory
 * @param journalBytesMax of the memory for changes that wait for the target
 */
public record ShippingPolicy(Duration retention, Duration baseInterval, int partBytes, long journalBytesMax) {
    public static final Duration RETENTION = Duration.ofDays(14);
    public static final Duration BASE_INTERVAL = Duration.ofHours(6);

    /** With a sixteenth of the heap for the journal, from 4 to 64 MiB, and a sixteenth of that for a part. */
    public static ShippingPolicy of(Duration retention, Duration baseInterval, long heapBytes) {
        long journalBytes = Math.max(4L << 20, Math.min(heapBytes / 16, 64L << 20));
        return new ShippingPolicy(retention, baseInterval, (int) (journalBytes / 16), journalBytes);
    }
}
