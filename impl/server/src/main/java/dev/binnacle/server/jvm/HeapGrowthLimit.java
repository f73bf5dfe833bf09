package dev.binnacle.server.jvm;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.store.mvcc.View;
import java.util.function.LongSupplier;

/**
 * Starts a full collection whenever the heap has doubled. The serial collector of JDK 25 starts none while the heap can
 * still grow, so a member would fill half of the machine's memory with garbage.
 */
public final class HeapGrowthLimit implements StoreObserver {
    /**
     * Set by the launcher where it has chosen that collector. A member inside another program leaves the heap alone.
     */
    public static final String PROPERTY = "binnacle.limitHeapGrowth";

    private static final long INTERVAL_NS = 500_000_000L;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long collectedHeapBytes;
    private long nextNs;

    /** @param heapBytes what the heap takes of the memory, such as {@link Runtime#totalMemory} */
    public HeapGrowthLimit(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        this.collectedHeapBytes = heapBytes.getAsLong();
    }

    @Override
    public void started(long nowNs) {
        nextNs = nowNs;
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        nextNs = nowNs + INTERVAL_NS;
        if (heapBytes.getAsLong() >= 2 * collectedHeapBytes) {
            collect.run();
            collectedHeapBytes = heapBytes.getAsLong();
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return nextNs;
    }
}
