package dev.binnacle.backend;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Lets RocksDB's merges read their input only as quickly as their {@link MergeDeadline} needs, which limits their
 * processor time and their writes. Reads of clients are exempt. A merge waits for the limiter without a lock,
 * whereas a thread of low priority could be left waiting while it has one that a request needs. Thread-safe.
 */
final class MergePacer {
    /** More than one thread can merge. What the limiter has granted stays usable, so this is not larger. */
    static final long FULL_BYTES_PER_SECOND = 1L << 30;

    /** One of three members has a third of the time. With more members, the rate rises as the deadline nears. */
    private static final int IN_TURN_FACTOR = 3;

    /** Not 0, because a flush reads the index of its new file through the same limiter, ahead of the merges. */
    private static final long BYTES_PER_SECOND_MIN = 1L << 20;

    /** RocksDB begins a merge at 4 flushed files, and delays writes at 20. Each one above this doubles the rate. */
    private static final int WAITING_FILE_COUNT_USUAL = 6;

    private static final int DOUBLINGS_MAX = 10;

    private final RocksFiles files;
    private final BooleanSupplier rewritesAllFiles;
    private final MergeDeadline deadline = new MergeDeadline(); // owned by the thread that adjusts
    private volatile Supplier<UpkeepPace> pace = () -> UpkeepPace.FULL;
    private int waiterCount; // guarded by this

    MergePacer(RocksFiles files, BooleanSupplier rewritesAllFiles) {
        this.files = files;
        this.rewritesAllFiles = rewritesAllFiles;
    }

    void follow(Supplier<UpkeepPace> newPace) {
        pace = newPace;
    }

    UpkeepPace pace() {
        return pace.get();
    }

    /** Merges run at full speed from now until {@link #removeWaiter}. */
    synchronized void addWaiter() {
        waiterCount++;
        setRate(FULL_BYTES_PER_SECOND);
    }

    synchronized void removeWaiter() {
        waiterCount--;
    }

    /** The caller needs a reference to the files. */
    void adjust(long nowNs) {
        long fileBytes = files.fileBytes();
        long waitingBytes = files.waitingMergeBytes() + (rewritesAllFiles.getAsBoolean() ? fileBytes : 0);
        long needed = deadline.bytesPerSecond(nowNs, waitingBytes, fileBytes);
        setRate(bytesPerSecond(pace(), needed, files.unmergedFileCount()));
    }

    private synchronized void setRate(long bytesPerSecond) {
        files.mergeLimiter().setBytesPerSecond(waiterCount > 0 ? FULL_BYTES_PER_SECOND : bytesPerSecond);
    }

    private static long bytesPerSecond(UpkeepPace pace, long needed, int waitingFileCount) {
        if (!pace.givesWay() || needed >= FULL_BYTES_PER_SECOND) {
            return FULL_BYTES_PER_SECOND;
        }
        long usual = Math.max(BYTES_PER_SECOND_MIN, pace == UpkeepPace.IN_TURN ? IN_TURN_FACTOR * needed : 0);
        int doublings = Math.min(DOUBLINGS_MAX, Math.max(0, waitingFileCount - WAITING_FILE_COUNT_USUAL));
        return Math.min(FULL_BYTES_PER_SECOND, usual << doublings);
    }
}
