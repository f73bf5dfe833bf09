package dev.binnacle.config;

import dev.binnacle.etcd.memory.Share;
import dev.binnacle.replication.config.ReplicaLimits;

/**
 * How many bytes the commands of clients may take in the memory of a member, in proportion to its heap. Beyond a limit
 * clients get {@code too many requests}, followers read the log from disk, and a leader waits for a follower.
 *
 * @param queuedCountMax requests that wait for the core, for the store, or in one waiting list; a power of two. Twice
 *     as many proposals may be pending
 * @param unappliedSizeBytesMax entries of the log that are not applied yet, from the clients of all members
 * @param logSizeBytesMax entries of the log in memory
 * @param inflightSizeBytesMax entries on their way to one follower
 * @param writeBufferSizeBytesMax applied writes that the database has not committed yet
 * @param responseSizeBytesMax what one response holds in memory: of a large one, only the positions of its keys
 * @param responsePartSizeBytes a response that is larger is read and sent in parts of this size
 * @param ringSizeBytes the ring buffer to the log, outside the heap; a power of two
 */
public record MemoryLimits(
        int queuedCountMax,
        long unappliedSizeBytesMax,
        long logSizeBytesMax,
        long inflightSizeBytesMax,
        long writeBufferSizeBytesMax,
        long responseSizeBytesMax,
        long responsePartSizeBytes,
        int ringSizeBytes) {
    private static final int RESPONSES_PER_HEAP = 4;
    private static final int RING_SIZE_BYTES = 2 << 20;
    private static final int QUEUED_COUNT_MAX = 1 << 15;
    private static final long WRITE_BUFFER_BYTES_MAX = 16L << 20;
    private static final long RESPONSE_PART_BYTES = 256L << 10;
    private static final long UNIT_BYTES_MIN = 4L << 20;
    private static final long UNIT_BYTES_MAX = 64L << 20;

    /**
     * The limits are 4, 2, 1 and 1 sixteenths of the heap, and at most those of a heap of 1 GiB. The write buffer
     * ends at 16 MiB, because the memory of the database follows it. A response may take a quarter.
     */
    public static MemoryLimits ofHeap(long heapBytes) {
        long unitBytes = Math.max(UNIT_BYTES_MIN, Math.min(heapBytes / 16, UNIT_BYTES_MAX));
        return new MemoryLimits(
                QUEUED_COUNT_MAX,
                4 * unitBytes,
                2 * unitBytes,
                unitBytes,
                Math.min(unitBytes, WRITE_BUFFER_BYTES_MAX),
                heapBytes / RESPONSES_PER_HEAP,
                RESPONSE_PART_BYTES,
                RING_SIZE_BYTES);
    }

    public ReplicaLimits replica() {
        return new ReplicaLimits(
                queuedCountMax, unappliedSizeBytesMax, logSizeBytesMax, inflightSizeBytesMax, ringSizeBytes);
    }

    /** Of the index of the keys and the leases. */
    public long indexSizeBytesMax() {
        return Share.indexBytesMax(RESPONSES_PER_HEAP * responseSizeBytesMax);
    }

    /** The database's cache of blocks, outside the heap. The page cache keeps the compressed files behind it. */
    public long cacheSizeBytes() {
        return writeBufferSizeBytesMax / 2;
    }
}
