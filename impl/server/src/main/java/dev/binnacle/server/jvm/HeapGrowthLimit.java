package dev.binnacle.server.jvm;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Starts a full collection whenever the heap has doubled. The serial collector of JDK 25 starts none while the heap can
 * still grow, so a member would fill half of the machine's memory with garbage.
 */
public final class HeapGrowthLimit {
    /**
     * Set by the launcher where it has chosen that collector. A member inside another program leaves the heap alone.
     */
    public static final String PROPERTY = "binnacle.limitHeapGrowth";

    public static final Duration INTERVAL = Duration.ofMillis(500);

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long collectedHeapBytes;

    /** @param heapBytes what the heap takes of the memory, such as {@link Runtime#totalMemory} */
    public HeapGrowthLimit(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        this.collectedHeapBytes = heapBytes.getAsLong();
    }

    public void check() {
        if (heapBytes.getAsLong() >= 2 * collectedHeapBytes) {
            collect.run();
            collectedHeapBytes = heapBytes.getAsLong();
        }
    }
}
