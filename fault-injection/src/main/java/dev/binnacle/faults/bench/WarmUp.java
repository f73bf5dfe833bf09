package dev.binnacle.faults.bench;

import java.io.IOException;

/** Repeats a load until the members' processor time for a request has stopped falling. */
final class WarmUp {
    /** A window that costs less than this share of the one before shows that compilers or caches are still gaining. */
    private static final double LEVEL_SHARE = 0.95;

    private static final int WINDOW_COUNT_MAX = 20;

    @FunctionalInterface
    interface Window {
        /** Runs the load once, and returns the processor time for a request. */
        double run() throws IOException, InterruptedException;
    }

    private WarmUp() {}

    static void untilLevel(Window window) throws IOException, InterruptedException {
        double before = window.run();
        for (int count = 2; count <= WINDOW_COUNT_MAX; count++) {
            double cost = window.run();
            if (cost >= LEVEL_SHARE * before) {
                return;
            }
            before = cost;
        }
        throw new IOException("the processor time for a request was still falling after " + WINDOW_COUNT_MAX
                + " windows of warm-up; raise --seconds");
    }
}
