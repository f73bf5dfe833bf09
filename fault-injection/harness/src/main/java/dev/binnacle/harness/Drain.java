package dev.binnacle.harness;

import dev.binnacle.checker.broker.Brokers;
import dev.binnacle.harness.nemesis.RunClock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Takes messages from one node of a broker until it has had none for a while. Only waiting tells a late message from a
 * lost one, so that while is longest if there is a sign that messages are on their way. All waits are shares of the
 * recovery timeout, which limits the whole drain.
 */
final class Drain {
    private static final int SHARE_IF_COMPLETE = 60;
    private static final int SHARE_IF_MISSING = 6;
    private static final int SHARE_MAX = 2;
    private static final Duration PAUSE_AFTER_NOTHING = Duration.ofMillis(20);

    /** It bounds the history of a broker that repeats itself for ever. */
    private static final Duration PAUSE_AFTER_OTHERS = Duration.ofMillis(1);

    /** What one call has brought. */
    enum Yield {
        AWAITED,
        OTHERS,
        NOTHING
    }

    private final Duration recoveryTimeout;
    private final AtomicLong waitedNsMax = new AtomicLong();

    Drain(Duration recoveryTimeout) {
        this.recoveryTimeout = recoveryTimeout;
    }

    /** The wait when every message has come. It lets duplicates show. */
    Duration waitIfComplete() {
        return recoveryTimeout.dividedBy(SHARE_IF_COMPLETE);
    }

    /** @param delay by which the broker is known to hold messages back */
    Duration waitIfMissing(Duration delay) {
        return Collections.min(
                List.of(recoveryTimeout.dividedBy(SHARE_IF_MISSING).plus(delay), longestWait()));
    }

    Duration longestWait() {
        return recoveryTimeout.dividedBy(SHARE_MAX);
    }

    /** For a verdict of lost messages, which may only be late. */
    String explainWait() {
        return "The drain has waited " + RunClock.seconds(waitedNsMax.get())
                + " after its last message. If the broker may deliver later, as after a timeout for redelivery, set"
                + " quietTime to that time; the drain itself waits a sixth to a half of recoveryTimeout.";
    }

    /** @param wait for how long the node must have had nothing, by what is known now */
    void run(Recorder op, Callable<Yield> poll, Supplier<Duration> wait) throws Exception {
        long emptySinceNs = System.nanoTime();
        while (true) {
            long pollNs = System.nanoTime();
            Yield yielded = poll.call();
            if (yielded != Yield.NOTHING) {
                emptySinceNs = System.nanoTime();
            } else if (pollNs - emptySinceNs >= wait.get().toNanos()) {
                waitedNsMax.accumulateAndGet(pollNs - emptySinceNs, Math::max);
                op.write(Brokers.DRAINED, "empty for " + (pollNs - emptySinceNs) / 1_000_000 + " ms", _ -> {});
                return;
            }
            if (yielded != Yield.AWAITED) {
                Thread.sleep(yielded == Yield.NOTHING ? PAUSE_AFTER_NOTHING : PAUSE_AFTER_OTHERS);
            }
        }
    }
}
