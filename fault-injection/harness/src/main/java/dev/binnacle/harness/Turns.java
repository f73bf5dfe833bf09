package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * When one client does which operation. It outlasts the threads that are given up.
 *
 * <p>The clients work in short bursts that begin together. So their calls overlap and also follow each other closely,
 * although the rate is low.
 */
final class Turns<C> {
    private static final int BURST_MAX = 5;
    private static final int BURSTS_PER_SECOND_MIN = 5;
    private static final long BACKOFF_NS_MIN = 25_000_000;
    private static final long BACKOFF_NS_MAX = 1_000_000_000;

    /** @param index of the operation in the plan */
    record Turn<C>(int index, FaultTest.Operation<C> operation, SplittableRandom random) {}

    private final Node node;
    private final RunClock clock;
    private final boolean isFinal;
    private final List<FaultTest.Operation<C>> operations;
    private final int burstSize;
    private final long periodNs;
    private final int uniqueStep;
    private final AtomicLong nextUnique;
    private final String name;
    private final AtomicInteger sessionCount = new AtomicInteger();

    // Guarded by this.
    private final SplittableRandom random;
    private final long[] lastSuccessNs; // by operation: when it began
    private final long[] avoidedUntilNs; // by operation
    private int lastIndex;
    private long dueNs;
    private long burstStartNs;
    private int takenInBurst;
    private long backoffNs;
    private boolean isStopped;
    private boolean isHeld;

    /** @param index counted from 0. The clients of the final reads follow those of the plan, and have one operation. */
    Turns(
            Plan<C> plan,
            int index,
            Node node,
            RunClock clock,
            SplittableRandom random,
            List<FaultTest.Operation<C>> operations) {
        this.node = node;
        this.clock = clock;
        this.random = random;
        this.isFinal = index >= plan.clientCount;
        this.operations = operations;
        this.burstSize =
                Math.max(1, Math.min(BURST_MAX, plan.ratePerSecond / plan.clientCount / BURSTS_PER_SECOND_MIN));
        this.periodNs = Math.max(1, TimeUnit.SECONDS.toNanos((long) burstSize * plan.clientCount) / plan.ratePerSecond);
        this.uniqueStep = plan.clientCount + plan.nodes.count();
        this.nextUnique = new AtomicLong(index + 1);
        this.name = node + "/" + (index + 1);
        this.lastSuccessNs = new long[operations.size()];
        this.avoidedUntilNs = new long[operations.size()];
        Arrays.fill(lastSuccessNs, -1);
    }

    Node node() {
        return node;
    }

    boolean isFinal() {
        return isFinal;
    }

    /** A name for the history, such as {@code n2/5} at first and {@code n2/5#2} next. They share a lane of the page. */
    String nameNewSession() {
        int session = sessionCount.incrementAndGet();
        return session == 1 ? name : name + "#" + session;
    }

    long unique() {
        return nextUnique.getAndAdd(uniqueStep);
    }

    /** Waits for the next turn; empty if there is none. */
    synchronized Optional<Turn<C>> await() {
        Thread.interrupted(); // an operation may have left this set
        for (long leftNs = leftNs(); leftNs > 0 && !isStopped; leftNs = leftNs()) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            } catch (InterruptedException e) {
                // Only stop() ends the turns.
            }
        }
        if (isStopped) {
            return Optional.empty();
        }
        if (takenInBurst == 0) {
            burstStartNs = clock.nowNs();
        }
        takenInBurst = (takenInBurst + 1) % burstSize;
        if (takenInBurst == 0) {
            dueNs = (burstStartNs / periodNs + 1) * periodNs;
        }
        lastIndex = random.nextInt(operations.size());
        for (int tries = 0; tries < operations.size() && avoidedUntilNs[lastIndex] > clock.nowNs(); tries++) {
            lastIndex = (lastIndex + 1) % operations.size();
        }
        return Optional.of(new Turn<>(lastIndex, operations.get(lastIndex), random.split()));
    }

    private long leftNs() {
        return isHeld && backoffNs > 0 ? BACKOFF_NS_MAX : dueNs - clock.nowNs();
    }

    /**
     * While all nodes are down, a client makes no more calls after one has failed. Their outcomes would be unknown, and
     * each dequeue among them would excuse a lost message.
     */
    synchronized void setHeld(boolean holds) {
        if (isHeld && !holds && backoffNs > 0) {
            backoffNs = BACKOFF_NS_MAX / 4; // the nodes need time to start
            dueNs = clock.nowNs() + backoffNs;
        }
        isHeld = holds;
        notifyAll();
    }

    /**
     * Prefers the other operations for a while. Otherwise all clients of a node that is cut off would wait in writes,
     * and none would see its stale reads.
     */
    synchronized void timedOut(Duration timeout) {
        avoidedUntilNs[lastIndex] = clock.nowNs() + 2 * timeout.toNanos();
        failed();
    }

    synchronized void succeeded(Turn<C> turn, long startNs) {
        lastSuccessNs[turn.index()] = startNs;
        backoffNs = 0;
        isStopped |= isFinal;
    }

    /** Waits longer after each failure, because every unknown outcome makes the check harder. */
    synchronized void failed() {
        backoffNs = Math.min(BACKOFF_NS_MAX, Math.max(BACKOFF_NS_MIN, 2 * backoffNs));
        dueNs = Math.max(dueNs, clock.nowNs() + backoffNs);
    }

    synchronized boolean hasSucceededSince(int operation, long timeNs) {
        return lastSuccessNs[operation] >= timeNs;
    }

    synchronized void stop() {
        isStopped = true;
        notifyAll();
    }

    synchronized boolean isStopped() {
        return isStopped;
    }
}
