package dev.binnacle.simulation;

import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Advances the virtual time of a run until something has happened, and reports a violation if it is late.
 *
 * @param memberStates says in sentences who waits for whom
 */
record Deadlines(EventQueue events, Supplier<String> memberStates) {
    /** Conditions are tested this often. */
    static final int PROBE_MS = 200;

    /** Twenty times the number of events of the busiest runs. */
    private static final int EVENT_COUNT_MAX = 5_000_000;

    void runUntil(long endMs) {
        while (events.runNext(endMs)) {
            if (events.scheduledCount() > EVENT_COUNT_MAX) {
                throw new InvariantViolation(
                        "Progress", "more than " + EVENT_COUNT_MAX + " events: members keep working without end");
            }
        }
    }

    void pass(long durationMs) {
        runUntil(events.nowMs() + durationMs);
    }

    void await(String failure, BooleanSupplier condition) {
        await("Progress", Simulation.PROGRESS_MS_MAX, failure, condition);
    }

    void await(String property, long durationMsMax, String failure, BooleanSupplier condition) {
        await(property, durationMsMax, () -> condition.getAsBoolean() ? Optional.empty() : Optional.of(failure));
    }

    /** @param pending what has not happened yet, if anything */
    void await(String property, long durationMsMax, Supplier<Optional<String>> pending) {
        long deadlineMs = events.nowMs() + durationMsMax;
        for (Optional<String> failure = pending.get(); failure.isPresent(); failure = pending.get()) {
            if (events.nowMs() >= deadlineMs) {
                throw new InvariantViolation(
                        property, failure.get() + " within " + durationMsMax + " ms. " + memberStates.get());
            }
            pass(PROBE_MS);
        }
    }
}
