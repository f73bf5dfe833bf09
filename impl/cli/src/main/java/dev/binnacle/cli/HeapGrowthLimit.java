package dev.binnacle.cli;

import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.LongSupplier;

/**
 * Starts full collections, so that the heap follows what the process needs. The serial collector starts none
 * while the heap can still grow, so a member or a restore would fill half of the machine's memory with garbage.
 *
 * <p>A full collection stops all requests for a tenth of a second or more. So it waits until the member is idle. Under
 * a lasting load it waits for so much garbage that it delays far fewer than one request in a thousand.
 */
public final class HeapGrowthLimit {
    /**
     * Set by the launcher where it has chosen that collector. A member inside another program leaves the heap alone.
     */
    public static final String PROPERTY = "binnacle.limitHeapGrowth";

    public static final Duration INTERVAL = Duration.ofMillis(500);

    public static final Duration LOAD_INTERVAL = Duration.ofSeconds(10);

    /** A command that copies a database leaves several hundred megabytes of garbage in a second. */
    private static final long COMMAND_INTERVAL_MS = 100;

    /** The young generation and the objects of an empty member. */
    private static final long FIXED_BYTES = 56L << 20;

    private static final long IDLE_GROWTH_BYTES_MIN = 16L << 20;

    /** An update leaves a few hundred bytes in the old generation, so this takes some 100,000 of them. */
    private static final long BUSY_GROWTH_BYTES_MIN = 96L << 20;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long collectedHeapBytes;
    private long idleHeapBytes; // after the last collection of an idle member
    private long lastCollectionCount;

    /** @param heapBytes what the heap takes of the memory, such as {@link Runtime#totalMemory} */
    public HeapGrowthLimit(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        this.collectedHeapBytes = heapBytes.getAsLong();
        this.idleHeapBytes = collectedHeapBytes;
    }

    /** Limits the heap of a process that is busy until it ends, if the launcher has asked for that. */
    static void applyToCommand() {
        if (Boolean.getBoolean(PROPERTY)) {
            HeapGrowthLimit limit = new HeapGrowthLimit(Runtime.getRuntime()::totalMemory, System::gc);
            TimerTask check = new TimerTask() {
                @Override
                public void run() {
                    limit.check();
                }
            };
            new Timer("heap-limit", true).schedule(check, COMMAND_INTERVAL_MS, COMMAND_INTERVAL_MS);
        }
    }

    /** Collects if the part of the heap that grows with the store has doubled, and has grown by much. */
    public void check() {
        long growthBytes = heapBytes.getAsLong() - collectedHeapBytes;
        if (growthBytes >= Math.max(BUSY_GROWTH_BYTES_MIN, collectedHeapBytes - FIXED_BYTES)) {
            collectNow();
        }
    }

    /**
     * Collects if the member is idle, and its heap has grown by a quarter since it last was. It is idle if it has not
     * filled its young generation since the last call.
     *
     * @param collectionCount since the start of the process
     */
    public void checkLoad(long collectionCount) {
        boolean isIdle = collectionCount == lastCollectionCount;
        lastCollectionCount = collectionCount;
        if (isIdle && heapBytes.getAsLong() - idleHeapBytes >= Math.max(IDLE_GROWTH_BYTES_MIN, idleHeapBytes / 4)) {
            collectNow();
            idleHeapBytes = collectedHeapBytes;
        }
    }

    private void collectNow() {
        collect.run();
        collectedHeapBytes = heapBytes.getAsLong();
        idleHeapBytes = Math.min(idleHeapBytes, collectedHeapBytes);
    }
}
