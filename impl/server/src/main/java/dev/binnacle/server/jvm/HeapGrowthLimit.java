package dev.binnacle.server.jvm;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Starts full collections, so that the heap follows what the member needs. The serial collector of JDK 25 starts none
 * while the heap can still grow, so a member would fill half of the machine's memory with garbage. And no collector
 * runs after a burst, which would keep its memory.
 */
public final class HeapGrowthLimit {
    /**
     * Set by the launcher where it has chosen that collector. A member inside another program leaves the heap alone.
     */
    public static final String PROPERTY = "binnacle.limitHeapGrowth";

    public static final Duration INTERVAL = Duration.ofMillis(500);

    public static final Duration LOAD_INTERVAL = Duration.ofSeconds(10);

    /** The young generation and the objects of an empty member. */
    private static final long FIXED_BYTES = 56L << 20;

    private static final long GROWTH_BYTES_MIN = 16L << 20;

    /** A burst has ended once the load is below its peak, divided by this number. */
    private static final int BURST_FACTOR = 4;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long collectedHeapBytes;
    private long quietHeapBytes; // after the last burst
    private long lastCollectionCount;
    private long peakLoad;

    /** @param heapBytes what the heap takes of the memory, such as {@link Runtime#totalMemory} */
    public HeapGrowthLimit(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        this.collectedHeapBytes = heapBytes.getAsLong();
        this.quietHeapBytes = collectedHeapBytes;
    }

    /** Collects if the part of the heap that grows with the store has doubled. */
    public void check() {
        long growthBytes = heapBytes.getAsLong() - collectedHeapBytes;
        if (growthBytes >= Math.max(GROWTH_BYTES_MIN, collectedHeapBytes - FIXED_BYTES)) {
            collectNow();
        }
    }

    /**
     * Collects once after a burst that has grown the heap by a quarter. The load is the number of collections since the
     * last call.
     *
     * @param collectionCount since the start of the process
     */
    public void checkLoad(long collectionCount) {
        long load = collectionCount - lastCollectionCount;
        lastCollectionCount = collectionCount;
        peakLoad = Math.max(peakLoad, load);
        if (load * BURST_FACTOR < peakLoad && heapBytes.getAsLong() > quietHeapBytes + quietHeapBytes / 4) {
            collectNow();
            quietHeapBytes = collectedHeapBytes;
            peakLoad = 0;
        }
    }

    private void collectNow() {
        collect.run();
        collectedHeapBytes = heapBytes.getAsLong();
        quietHeapBytes = Math.min(quietHeapBytes, collectedHeapBytes);
    }
}
