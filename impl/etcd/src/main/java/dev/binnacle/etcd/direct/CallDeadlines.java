package dev.binnacle.etcd.direct;

import io.netty.util.AsciiString;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines that clients set with the header {@code grpc-timeout}. A connection has one timer, for its earliest
 * deadline: most calls end long before theirs, and a timer for each would slow them. Owned by the event loop.
 */
final class CallDeadlines {
    static final AsciiString HEADER = AsciiString.of("grpc-timeout");
    static final long NONE = Long.MAX_VALUE;
    static final long MALFORMED = -1;
    private static final int DIGITS_MAX = 8;

    private final EventExecutor eventLoop;
    private final Runnable onTimer;
    private @Nullable Future<?> timer;
    private long timerDeadlineNs = NONE;

    /** @param onTimer must end the calls whose deadline has passed, and {@link #watch} the deadlines of the others */
    CallDeadlines(EventExecutor eventLoop, Runnable onTimer) {
        this.eventLoop = eventLoop;
        this.onTimer = onTimer;
    }

    /** Returns the deadline of a call that begins now, {@link #NONE} or {@link #MALFORMED}. */
    long deadlineNs(@Nullable CharSequence header) {
        long timeoutNs = header == null ? NONE : timeoutNs(header);
        if (timeoutNs == NONE || timeoutNs == MALFORMED) {
            return timeoutNs;
        }
        long nowNs = eventLoop.ticker().nanoTime();
        return nowNs + Math.min(timeoutNs, NONE - nowNs);
    }

    private static long timeoutNs(CharSequence header) {
        int digits = header.length() - 1;
        if (digits < 1 || digits > DIGITS_MAX) {
            return MALFORMED;
        }
        long count = 0;
        for (int i = 0; i < digits; i++) {
            if (header.charAt(i) < '0' || header.charAt(i) > '9') {
                return MALFORMED;
            }
            count = 10 * count + header.charAt(i) - '0';
        }
        return switch (header.charAt(digits)) {
            case 'n' -> count;
            case 'u' -> TimeUnit.MICROSECONDS.toNanos(count);
            case 'm' -> TimeUnit.MILLISECONDS.toNanos(count);
            case 'S' -> TimeUnit.SECONDS.toNanos(count);
            case 'M' -> TimeUnit.MINUTES.toNanos(count);
            case 'H' -> TimeUnit.HOURS.toNanos(count);
            default -> MALFORMED;
        };
    }

    boolean hasPassed(long deadlineNs) {
        return deadlineNs != NONE && deadlineNs <= eventLoop.ticker().nanoTime();
    }

    /** Makes sure that the timer fires at this deadline or before it. */
    void watch(long deadlineNs) {
        if (deadlineNs < timerDeadlineNs) {
            cancel();
            timerDeadlineNs = deadlineNs;
            timer = eventLoop.schedule(
                    this::fire, deadlineNs - eventLoop.ticker().nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private void fire() {
        timer = null;
        timerDeadlineNs = NONE;
        onTimer.run();
    }

    void cancel() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
