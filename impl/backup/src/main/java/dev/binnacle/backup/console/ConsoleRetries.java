package dev.binnacle.backup.console;

import dev.binnacle.backup.location.Retries;
import dev.binnacle.backup.location.TransientTargetException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Repeats each failing request of a command for a limited time, and tells the user about the wait. */
final class ConsoleRetries implements Retries {
    private static final long LIKELY_PERMANENT_MS_MAX = 15_000;
    private static final long PAUSE_MS_MIN = 250;
    private static final long PAUSE_MS_MAX = 4_000;
    private static final long PRINT_INTERVAL_MS = 10_000;

    private final Duration limit;
    private final PrintStream out;
    private final LongSupplier clockMs;
    private final Sleeper sleeper;
    private long nextPrintMs = Long.MIN_VALUE; // guarded by this

    interface Sleeper {
        void sleep(long durationMs) throws InterruptedException;
    }

    ConsoleRetries(Duration limit, PrintStream out, LongSupplier clockMs, Sleeper sleeper) {
        this.limit = limit;
        this.out = out;
        this.clockMs = clockMs;
        this.sleeper = sleeper;
    }

    @Override
    public <T> T run(Attempt<T> attempt) throws IOException {
        long startMs = clockMs.getAsLong();
        for (long pauseMs = PAUSE_MS_MIN; ; pauseMs = Math.min(PAUSE_MS_MAX, 2 * pauseMs)) {
            try {
                return attempt.run();
            } catch (TransientTargetException e) {
                long waitedMs = clockMs.getAsLong() - startMs;
                long limitMs =
                        Math.min(limit.toMillis(), e.isLikelyPermanent() ? LIKELY_PERMANENT_MS_MAX : Long.MAX_VALUE);
                if (waitedMs >= limitMs) {
                    throw new IOException(e.getMessage() + "; gave up after " + waitedMs / 1000 + " s", e);
                }
                print(e, limitMs - waitedMs);
                pause(Math.min(pauseMs, limitMs - waitedMs));
            }
        }
    }

    private synchronized void print(IOException failure, long remainingMs) {
        if (clockMs.getAsLong() >= nextPrintMs) {
            nextPrintMs = clockMs.getAsLong() + PRINT_INTERVAL_MS;
            out.println("warning: " + failure.getMessage() + "; trying again for up to " + (remainingMs + 999) / 1000
                    + " s");
        }
    }

    private void pause(long durationMs) throws InterruptedIOException {
        try {
            sleeper.sleep(durationMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the target of the backup");
        }
    }
}
