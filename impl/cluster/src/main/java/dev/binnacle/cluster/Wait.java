package dev.binnacle.cluster;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;

/** Repeats calls to members within one limit of time. */
final class Wait {
    private static final long INTERVAL_MS = 20;

    // The first calls are short, to notice soon that a member has ended. Later ones succeed on slow disks and links.
    private static final long CALL_TIMEOUT_MS_MIN = 1_000;
    private static final long CALL_TIMEOUT_MS_MAX = 10_000;

    interface Attempt<R> {
        /** An empty result and a failed call both lead to another attempt. */
        Optional<R> run(long callTimeoutMs) throws IOException;
    }

    private final Duration limit;
    private long waitedMs;
    private String lastError = "";

    Wait(Duration limit) {
        this.limit = limit;
    }

    /** Returns the first result, or none if the time is over. */
    <R> Optional<R> until(Attempt<R> attempt) throws IOException {
        while (waitedMs < limit.toMillis()) {
            long startNs = System.nanoTime();
            try {
                Optional<R> result = attempt.run(Math.clamp(waitedMs, CALL_TIMEOUT_MS_MIN, CALL_TIMEOUT_MS_MAX));
                if (result.isPresent()) {
                    return result;
                }
            } catch (StatusRuntimeException e) {
                lastError = " (last error: " + e.getMessage() + ")";
            }
            pause();
            // An attempt counts for at most one call, so that a pause of the machine does not use up the limit.
            waitedMs += Math.min(Duration.ofNanos(System.nanoTime() - startNs).toMillis(), CALL_TIMEOUT_MS_MAX);
        }
        return Optional.empty();
    }

    /** For the message of a failure. */
    String describe() {
        return "within " + limit.toSeconds() + " s" + lastError;
    }

    private static void pause() throws InterruptedIOException {
        try {
            Thread.sleep(INTERVAL_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the cluster");
        }
    }
}
