package dev.binnacle.testing.server;

import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Waits for a state of a cluster. */
public final class Poll {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long INTERVAL_MS = 10;

    /** An attempt counts for at most this time, so that a pause of the machine does not use up the whole timeout. */
    private static final long ATTEMPT_NS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** Returns null as long as there is no result. */
    public interface Attempt<T> {
        @Nullable
        T run();
    }

    private Poll() {}

    /** Repeats an attempt until it returns a result. A timeout reports its last failed gRPC call. */
    public static <T> T await(String what, Attempt<T> attempt) {
        StatusRuntimeException lastFailure = null;
        long waitedNs = 0;
        while (waitedNs < TIMEOUT_NS) {
            long startNs = System.nanoTime();
            try {
                T result = attempt.run();
                if (result != null) {
                    return result;
                }
            } catch (StatusRuntimeException e) {
                lastFailure = e;
            }
            try {
                Thread.sleep(INTERVAL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for " + what, e);
            }
            waitedNs += Math.min(System.nanoTime() - startNs, ATTEMPT_NS_MAX);
        }
        throw new AssertionError("timeout after 60 s: waiting for " + what, lastFailure);
    }

    /** Like {@link #await}, for a condition. */
    public static void until(String what, BooleanSupplier condition) {
        await(what, () -> condition.getAsBoolean() ? true : null);
    }
}
