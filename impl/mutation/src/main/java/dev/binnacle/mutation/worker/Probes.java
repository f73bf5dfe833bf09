package dev.binnacle.mutation.worker;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** The methods that instrumented classes call. A probe has the number of its mutant in the sample. */
public final class Probes {
    public static final int COUNT_MAX = 1 << 16;

    /** Threads may lose increments, but never so that a count stays 0. */
    private static final long[] HITS = new long[COUNT_MAX];

    private static volatile boolean isOverdue;

    private Probes() {}

    public static void hit(int probe) {
        HITS[probe]++;
    }

    public static void hitIfZero(int value, int probe) {
        if (value == 0) {
            hit(probe);
        }
    }

    public static void hitUnlessZero(int value, int probe) {
        if (value != 0) {
            hit(probe);
        }
    }

    /** Ends an endless loop through a mutated method, so that the JVM need not start again. */
    public static void stopIfOverdue() {
        if (isOverdue) {
            throw new IllegalStateException("the check has used up its processor time");
        }
    }

    static void setOverdue() {
        isOverdue = true;
    }

    static void reset() {
        isOverdue = false;
        Arrays.fill(HITS, 0);
    }

    static Map<Integer, Long> hits() {
        Map<Integer, Long> hits = new TreeMap<>();
        for (int probe = 0; probe < COUNT_MAX; probe++) {
            if (HITS[probe] > 0) {
                hits.put(probe, HITS[probe]);
            }
        }
        return hits;
    }
}
