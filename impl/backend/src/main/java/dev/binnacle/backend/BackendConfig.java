package dev.binnacle.backend;

/**
 * Sizes and time limits of a {@link RocksBackend}.
 *
 * @param commitIntervalMs maximum time from a write to its group commit, which passes it to RocksDB's memory
 * @param commitWritesMax number of writes that starts a group commit earlier, and the approximate size of one commit
 * @param flushIntervalMs a commit is durable after this time at the latest; it is the least time between two flushes
 *     that nobody has asked for
 * @param writeBufferSizeBytesMax size of the writes on the heap above which the applying thread waits for their commit.
 *     RocksDB keeps at most twice as much outside the heap until it is flushed
 * @param cacheSizeBytes memory outside the heap for blocks that were read
 * @param stallTimeoutMs how long the applying thread waits for a disk that makes no progress before the backend fails
 */
public record BackendConfig(
        int commitIntervalMs,
        int commitWritesMax,
        int flushIntervalMs,
        long writeBufferSizeBytesMax,
        long cacheSizeBytes,
        int stallTimeoutMs) {

    /** With etcd's group commits: 100 ms or 10,000 writes. */
    public static final BackendConfig DEFAULT = new BackendConfig(100, 10_000, 5_000, 16L << 20, 16L << 20, 60_000);

    public BackendConfig {
        require(commitIntervalMs >= 0, "commitIntervalMs must not be negative", commitIntervalMs);
        require(commitWritesMax > 0, "commitWritesMax must be positive", commitWritesMax);
        require(flushIntervalMs >= 0, "flushIntervalMs must not be negative", flushIntervalMs);
        require(writeBufferSizeBytesMax > 0, "writeBufferSizeBytesMax must be positive", writeBufferSizeBytesMax);
        require(cacheSizeBytes > 0, "cacheSizeBytes must be positive", cacheSizeBytes);
        require(stallTimeoutMs > 0, "stallTimeoutMs must be positive", stallTimeoutMs);
    }

    /** The memory outside the heap for writes and for the cache. The index of each open file adds to it. */
    public long nativeSizeBytesMax() {
        return 2 * writeBufferSizeBytesMax + cacheSizeBytes;
    }

    private static void require(boolean holds, String rule, long value) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ": " + value);
        }
    }
}
