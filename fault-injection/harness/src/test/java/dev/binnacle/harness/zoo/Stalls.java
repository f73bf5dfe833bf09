package dev.binnacle.harness.zoo;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Notices that quick work often stands still for a moment, which is neither a steady delay nor an outage. Thread-safe.
 */
final class Stalls {
    private static final long STALL_MS_MAX = 1_000;
    private static final int OFTEN = 5;
    private static final long MEMORY_NS = 10_000_000_000L;

    private final long stallMsMin;
    private final Deque<Long> timesNs = new ArrayDeque<>();
    private boolean wasQuick;

    Stalls(long stallMsMin) {
        this.stallMsMin = stallMsMin;
    }

    synchronized void note(long tookMs) {
        if (wasQuick && stallMsMin <= tookMs && tookMs < STALL_MS_MAX) {
            timesNs.add(System.nanoTime());
        }
        wasQuick = 3 * tookMs < stallMsMin;
    }

    /** After a yes, it counts anew. */
    synchronized boolean areFrequent() {
        timesNs.removeIf(timeNs -> System.nanoTime() - timeNs > MEMORY_NS);
        boolean areFrequent = timesNs.size() >= OFTEN;
        if (areFrequent) {
            timesNs.clear();
        }
        return areFrequent;
    }
}
