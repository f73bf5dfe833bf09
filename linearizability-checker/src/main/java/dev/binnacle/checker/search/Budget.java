package dev.binnacle.checker.search;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits of a search: a deadline, checked every {@value #POLL_INTERVAL} steps, or a number of steps, which is the same
 * in every run; and the memory for the configurations of a frontier.
 */
public final class Budget {
    private static final int POLL_INTERVAL = 256;
    private static final long EXPLANATION_NS_MIN = 2_000_000_000L;

    private final long deadlineNs;
    private final long stepsMax;
    private long steps;
    private final long frontierBytesMax;
    private final AtomicBoolean cancelled;
    private int untilPoll = POLL_INTERVAL;
    private boolean isExhausted;
    private int untilTimePoll = POLL_INTERVAL;

    private Budget(long deadlineNs, long stepsMax, long frontierBytesMax, AtomicBoolean cancelled) {
        this.deadlineNs = deadlineNs;
        this.stepsMax = stepsMax;
        this.frontierBytesMax = frontierBytesMax;
        this.cancelled = cancelled;
    }

    public static Budget of(long timeNs, long frontierBytesMax) {
        long start = System.nanoTime();
        long deadline = timeNs >= Long.MAX_VALUE - start ? Long.MAX_VALUE : start + timeNs;
        return new Budget(deadline, Long.MAX_VALUE, frontierBytesMax, new AtomicBoolean());
    }

    /** Limits the steps instead of the time. */
    public static Budget ofSteps(long stepsMax, long frontierBytesMax) {
        return new Budget(Long.MAX_VALUE, stepsMax, frontierBytesMax, new AtomicBoolean());
    }

    /** The budget of one part, if several threads search parts: the same limits, and an equal share of the memory. */
    public Budget share(int threads) {
        return new Budget(deadlineNs, stepsMax, frontierBytesMax / threads, new AtomicBoolean());
    }

    /** Stops the search at its next poll. */
    public void cancel() {
        cancelled.set(true);
    }

    public boolean isCancelled() {
        return cancelled.get();
    }

    long frontierBytesMax() {
        return frontierBytesMax;
    }

    /** Counts one step. True once the deadline has passed or the search was cancelled; it then stays true. */
    public boolean isExhausted() {
        if (--untilPoll <= 0 && !isExhausted) {
            untilPoll = POLL_INTERVAL;
            boolean isLate = deadlineNs != Long.MAX_VALUE && System.nanoTime() - deadlineNs > 0;
            steps += POLL_INTERVAL;
            isExhausted = isLate || steps > stepsMax || cancelled.get();
        }
        return isExhausted;
    }

    /** Like {@link #isExhausted}, after a long step: it looks at the clock at once. */
    public boolean isExhaustedNow() {
        untilPoll = 0;
        return isExhausted();
    }

    /** Ends a check that has no result yet when its budget is exhausted. */
    public static final class ExhaustedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private ExhaustedException() {
            super("out of time", null, false, false);
        }
    }

    /** Like {@link #requireTime}, after a long step: it looks at the clock at once. */
    public void requireTimeNow() {
        if (deadlineNs != Long.MAX_VALUE && System.nanoTime() - deadlineNs > 0) {
            throw new ExhaustedException();
        }
    }

    /** Returns a budget with the same deadline and a limit of steps. */
    public Budget withSteps(long steps, long bytesMax) {
        return new Budget(deadlineNs, steps, bytesMax, new AtomicBoolean());
    }

    /** The explanation of a violation may take as long as the check, and two seconds in any case. */
    public static Budget forExplanation(long timeLimitNs) {
        return of(Math.max(timeLimitNs, EXPLANATION_NS_MIN), 0);
    }

    public Duration timeLeft() {
        return Duration.ofNanos(
                deadlineNs == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, deadlineNs - System.nanoTime()));
    }

    public static Budget unlimited() {
        return ofSteps(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /**
     * Counts one step of work that has no partial result. It does not count towards a limit of steps.
     *
     * @throws ExhaustedException if the deadline has passed
     */
    public void requireTime() {
        if (--untilTimePoll <= 0) {
            untilTimePoll = POLL_INTERVAL;
            requireTimeNow();
        }
    }
}
