package dev.binnacle.backend;

import java.util.concurrent.TimeUnit;

/**
 * The rate at which merges must read in order to end by their deadline. The deadline begins when there is something to
 * merge. It is reached after a time that depends on their size, or once the database has grown by a quarter, so that a
 * heavy writer cannot outrun them.
 */
final class MergeDeadline {
    /** The rate of merges that have missed their deadline. */
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final double SECONDS_MIN = 20;
    private static final double SECONDS_PER_BYTE = 60.0 / (1L << 30);
    private static final int GROWTH_DIVISOR = 4;

    /** Each flush would be a quarter of a very small database. */
    private static final long GROWTH_BYTES_MIN = RocksOptions.FILE_SIZE_BYTES;

    private boolean isRunning;
    private long startNs;
    private double seconds;
    private long growthBytesMax;
    private long grownBytes;
    private long lastFileBytes;

    /**
     * Called several times a second.
     *
     * @param waitingBytes what the merges have to read, or more; 0 if there are none
     * @param fileBytes the size of the database
     */
    long bytesPerSecond(long nowNs, long waitingBytes, long fileBytes) {
        if (waitingBytes == 0) {
            isRunning = false;
            return 0;
        }
        if (!isRunning) {
            begin(nowNs, fileBytes);
        }
        seconds = Math.max(seconds, SECONDS_MIN + waitingBytes * SECONDS_PER_BYTE);
        grownBytes += Math.max(0, fileBytes - lastFileBytes);
        lastFileBytes = fileBytes;
        double elapsedSeconds = (double) (nowNs - startNs) / TimeUnit.SECONDS.toNanos(1);
        double shareLeft = 1 - Math.max(elapsedSeconds / seconds, (double) grownBytes / growthBytesMax);
        return shareLeft > 0 ? (long) (waitingBytes / (shareLeft * seconds)) : UNLIMITED;
    }

    private void begin(long nowNs, long fileBytes) {
        isRunning = true;
        startNs = nowNs;
        seconds = 0;
        growthBytesMax = Math.max(GROWTH_BYTES_MIN, fileBytes / GROWTH_DIVISOR);
        grownBytes = 0;
        lastFileBytes = fileBytes;
    }
}
