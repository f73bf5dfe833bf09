package dev.binnacle.etcd.memory;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * The table of the memory for clients, in sixty-fourths of the heap. Each share has one more as its reserve.
 *
 * <p>The index of the keys and the shares that yield to it have {@link #FLEXIBLE_UNITS} together, from which
 * watches borrow the second half of their share. {@link #WAITING} has what all these leave unused. The rest is for the
 * log, the connections and the JVM.
 */
public enum Share {
    /** Running calls that end by themselves, beyond the first of each method and connection. */
    CALLS(5),
    /** Requests of more than a kilobyte, from before their arrival until their call is answered. */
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
    PARTS(8),
    /** Open calls that end by themselves, and what they have sent before they had room. Nothing waits for it. */
    WAITING(32);

    static final int UNITS_PER_HEAP = 64;
    static final int FLEXIBLE_UNITS = Stream.of(values())
            .filter(Share::yieldsToIndex)
            .mapToInt(share -> share.units + 1)
            .sum();

    /** With any index, a member can still serve the requests that shrink it. */
    private static final double FRACTION_MIN = 0.125;

    /** More would pass the log no sooner, and delay the writes of other clients. They wait in {@link #REQUESTS}. */
    private static final long WRITES_BYTES_MAX = 24L << 20;

    /** A heap of 1 GiB has this reserve, with which another client's put below 1 MiB need not wait. */
    private static final long WRITES_RESERVE_BYTES_MAX = 16L << 20;

    /** With its reserve, this keeps the running calls below the length of the member's queues. */
    private static final long CALLS_BYTES_MAX = 24L << 20;

    private static final long WAITING_BYTES_MIN = 4 << 20;

    private static final long RESERVE_BYTES_MIN = 512 << 10;

    private final int units;

    Share(int units) {
        this.units = units;
    }

    /**
     * Without the reserve.
     *
     * @param takenBytes what the index, {@link #borrowedBytes} and {@link #WAITING} take. For that share, the others
     *     count in its place
     */
    public long sizeBytes(long heapBytes, long takenBytes) {
        long unitBytes = heapBytes / UNITS_PER_HEAP;
        if (this == WAITING) {
            return Math.max(WAITING_BYTES_MIN, Math.min(units * unitBytes, spareBytes(heapBytes, takenBytes)));
        }
        double fraction = yieldsToIndex() ? 1 - takenBytes / (FLEXIBLE_UNITS * (double) unitBytes) : 1;
        long sizeBytes = (long) (Math.max(FRACTION_MIN, fraction) * units * unitBytes);
        return Math.min(sizeBytes, bytesMax());
    }

    private long bytesMax() {
        return switch (this) {
            case WRITES -> WRITES_BYTES_MAX;
            case CALLS -> CALLS_BYTES_MAX;
            case REQUESTS, RESPONSES, EVENTS, WATCHES, PARTS, WAITING -> Long.MAX_VALUE;
        };
    }

    /** What is left of the flexible part of the heap. */
    static long spareBytes(long heapBytes, long takenBytes) {
        return FLEXIBLE_UNITS * (heapBytes / UNITS_PER_HEAP) - takenBytes;
    }

    /** What watches of this size take from the shares that yield. */
    static long borrowedBytes(long heapBytes, long watchBytes) {
        return Math.max(0, watchBytes - WATCHES.sizeBytes(heapBytes, 0) / 2);
    }

    long reserveBytes(long heapBytes) {
        long reserveBytesMax = this == WRITES ? WRITES_RESERVE_BYTES_MAX : bytesMax() / 6;
        return Math.clamp(heapBytes / UNITS_PER_HEAP, RESERVE_BYTES_MIN, reserveBytesMax);
    }

    /** The index of the keys and the leases is full at nearly half of the heap, so that deleting all of them fits. */
    public static long indexBytesMax(long heapBytes) {
        return Math.max(8L << 20, heapBytes / 2 - (4L << 20));
    }

    /** The shares whose contents can be in Netty's buffers. */
    public static long networkBytesMax(long heapBytes) {
        return Stream.of(REQUESTS, RESPONSES, EVENTS, PARTS)
                .mapToLong(share -> share.sizeBytes(heapBytes, 0) + share.reserveBytes(heapBytes))
                .sum();
    }

    boolean yieldsToIndex() {
        return this != WATCHES && this != PARTS && this != WAITING;
    }

    /** A message cannot be split, so a single one may exceed a share that is otherwise nearly unused. */
    boolean holdsMessages() {
        return this != WATCHES && this != CALLS && this != WAITING;
    }

    /** In metrics and in the log. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
