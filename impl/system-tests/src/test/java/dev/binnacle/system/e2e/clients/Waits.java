package dev.binnacle.system.e2e.clients;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for real processes. */
final class Waits {
    /** A passing run never waits this long. */
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private Waits() {}

    static void until(String what, Callable<Boolean> condition) throws Exception {
        if (!atMost(PATIENCE, condition)) {
            throw new IllegalStateException("waited " + PATIENCE.toSeconds() + " s until " + what);
        }
    }

    /** Returns whether the condition holds. */
    static boolean atMost(Duration duration, Callable<Boolean> condition) throws Exception {
        long endNs = System.nanoTime() + duration.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - endNs > 0) {
                return false;
            }
            Thread.sleep(40);
        }
        return true;
    }
}
