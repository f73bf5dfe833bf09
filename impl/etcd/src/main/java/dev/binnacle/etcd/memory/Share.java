package dev.binnacle.etcd.memory;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * The table of the memory for clients, in sixty-fourths of the heap. Each share has one more as its reserve.
 *
 * <p>The index of the keys and the shares that yield to it have {@link #FLEXIBLE_UNITS} together, from which
 * watches borrow the second half of their share. The rest is for the log, the connections and the JVM.
 */
public enum Share {
    /** Open gRPC calls that end by themselves, with their headers, beyond the first few of each connection. */
    CALLS(5),
    /** Requests that have arrived in part, and reads that wait for their turn. */
    REQUESTS(6),
    /** Commands until they are applied, with what they will add to the index. */
    WRITES(6),
    /** Responses until they have left the member; of a large one, the positions of its keys. */
    RESPONSES(16),
    /** The same for the responses of watches. */
    EVENTS(6),
    /** Watches, and all calls that stay as long as their clients want. So they cannot yield to the index. */
    WATCHES(16),
    /** The parts of large responses, outside the heap. */
    PARTS(8);

    static final int UNITS_PER_HEAP = 64;
    static final int FLEXIBLE_UNITS = Stream.of(values())
            .filter(Share::yieldsToIndex)
            .mapToInt(share -> share.units + 1)
            .sum();

    /** With any index, a member can still serve the requests that shrink it. */
    private static final double FRACTION_MIN = 0.125;

    /** Stays below the limit of the log, which does not know the connections and so would refuse any of them. */
    private static final long WRITES_BYTES_MAX = 96L << 20;

    private static final long RESERVE_BYTES_MIN = 512 << 10;

    private final int units;

    Share(int units) {
        this.units = units;
    }

    /**
     * Without the reserve.
     *
     * @param takenBytes the index and {@link #borrowedBytes}
     */
    public long sizeBytes(long heapBytes, long takenBytes) {
        long unitBytes = heapBytes / UNITS_PER_HEAP;
        double fraction = yieldsToIndex() ? 1 - takenBytes / (FLEXIBLE_UNITS * (double) unitBytes) : 1;
        long sizeBytes = (long) (Math.max(FRACTION_MIN, fraction) * units * unitBytes);
        return this == WRITES ? Math.min(sizeBytes, WRITES_BYTES_MAX) : sizeBytes;
    }

    /** What watches of this size take from the shares that yield. */
    static long borrowedBytes(long heapBytes, long watchBytes) {
        return Math.max(0, watchBytes - WATCHES.sizeBytes(heapBytes, 0) / 2);
    }

    static long reserveBytes(long heapBytes) {
        return Math.max(RESERVE_BYTES_MIN, heapBytes / UNITS_PER_HEAP);
    }

    /** The index of the keys and the leases is full at nearly half of the heap, so that deleting all of them fits. */
    public static long indexBytesMax(long heapBytes) {
        return Math.max(8L << 20, heapBytes / 2 - (4L << 20));
    }

    /** The shares whose contents can be in Netty's buffers. */
    public static long networkBytesMax(long heapBytes) {
        return Stream.of(REQUESTS, RESPONSES, EVENTS, PARTS)
                .mapToLong(share -> share.sizeBytes(heapBytes, 0) + reserveBytes(heapBytes))
                .sum();
    }

    boolean yieldsToIndex() {
        return this != WATCHES && this != PARTS;
    }

    /** A message cannot be split, so a single one may exceed a share that is otherwise nearly unused. */
    boolean holdsMessages() {
        return this != WATCHES && this != CALLS;
    }

    /** In metrics and in the log. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
