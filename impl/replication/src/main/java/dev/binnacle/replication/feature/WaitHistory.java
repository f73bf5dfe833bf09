package dev.binnacle.replication.feature;

import dev.binnacle.statemachine.request.RequestWaits;
import java.time.Duration;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers what this member has waited for in the last minute. It gets a sample at each tick of the consensus agent,
 * so a request causes no work until it turns out to be slow. Any thread may read it, and takes no lock that could delay
 * that agent.
 *
 * <p>Under load, every stage has some entry in progress at any time. So the history follows one entry at a time through
 * the log, the peers and the store, and each tick counts for the stage in which that entry still is.
 */
public final class WaitHistory {
    private static final long KEPT_NS = Duration.ofMinutes(1).toNanos();
    private static final int SPAN_COUNT_MAX = 4_096;
    /** A tick that is less late has only waited for other work of its thread. */
    private static final long PAUSE_NS_MIN = Duration.ofMillis(40).toNanos();

    /**
     * The member at one tick.
     *
     * @param syncedIndex the last entry that its own disk has confirmed
     * @param hasOpenRequests whether a write or a linearizable read of a client waits
     */
    public record Progress(
            long lastIndex, long syncedIndex, long commitIndex, long appliedIndex, boolean hasOpenRequests) {}

    private enum Cause {
        DISK,
        PEERS,
        STORE,
        PAUSE
    }

    /** The newest span grows for as long as its cause lasts. */
    private static final class Span {
        private final Cause cause;
        private final long fromNs;
        private volatile long toNs;

        Span(Cause cause, long fromNs, long toNs) {
            this.cause = cause;
            this.fromNs = fromNs;
            this.toNs = toNs;
        }
    }

    private final Deque<Span> spans = new ConcurrentLinkedDeque<>();
    private final AtomicLong pausedNs = new AtomicLong();

    // owned by the consensus thread
    private int spanCount;
    private Progress previous = new Progress(0, 0, 0, 0, false);
    private boolean hasTicked;
    private long previousNs;
    private long followedIndex;

    /**
     * Consensus thread only.
     *
     * @param lateNs how long ago this tick was due
     */
    public void onTick(long nowNs, long lateNs, Progress progress) {
        if (hasTicked) {
            long runningUntilNs = lateNs >= PAUSE_NS_MIN ? nowNs - lateNs : nowNs;
            recordWait(progress, runningUntilNs);
            if (lateNs >= PAUSE_NS_MIN) {
                pausedNs.addAndGet(lateNs);
                add(new Span(Cause.PAUSE, runningUntilNs, nowNs));
            }
        }
        hasTicked = true;
        previous = progress;
        previousNs = nowNs;
    }

    private void recordWait(Progress now, long untilNs) {
        followedIndex = Math.min(followedIndex, now.lastIndex); // a new leader may have replaced the entry
        if (now.appliedIndex >= followedIndex) {
            followedIndex = now.lastIndex;
            if (now.hasOpenRequests && previous.hasOpenRequests && now.appliedIndex == previous.appliedIndex) {
                add(new Span(Cause.PEERS, previousNs, untilNs));
            }
        } else if (now.syncedIndex < followedIndex) {
            add(new Span(Cause.DISK, previousNs, untilNs));
        } else {
            add(new Span(now.commitIndex < followedIndex ? Cause.PEERS : Cause.STORE, previousNs, untilNs));
        }
    }

    private void add(Span span) {
        Span last = spans.peekLast();
        if (last != null && last.cause == span.cause && last.toNs == span.fromNs) {
            last.toNs = span.toNs;
        } else {
            spans.add(span);
            spanCount++;
        }
        while (spanCount > SPAN_COUNT_MAX || span.toNs - spans.getFirst().toNs > KEPT_NS) {
            spans.removeFirst();
            spanCount--;
        }
    }

    /** The waits since {@code startNs}, exact to about one tick. */
    public RequestWaits since(long startNs) {
        Map<Cause, Long> sumsNs = new EnumMap<>(Cause.class);
        for (Iterator<Span> newest = spans.descendingIterator(); newest.hasNext(); ) {
            Span span = newest.next();
            long toNs = span.toNs;
            if (toNs - startNs <= 0) {
                break;
            }
            sumsNs.merge(span.cause, Math.min(toNs - span.fromNs, toNs - startNs), Long::sum);
        }
        return new RequestWaits(
                millis(sumsNs, Cause.DISK),
                millis(sumsNs, Cause.PEERS),
                millis(sumsNs, Cause.STORE),
                millis(sumsNs, Cause.PAUSE));
    }

    private static long millis(Map<Cause, Long> sumsNs, Cause cause) {
        return TimeUnit.NANOSECONDS.toMillis(sumsNs.getOrDefault(cause, 0L));
    }

    /** The sum of all pauses since the start of the member. */
    public long pausedNs() {
        return pausedNs.get();
    }

    /** The longest pause that has ended after {@code startNs}. */
    public long longestPauseNs(long startNs) {
        return spans.stream()
                .filter(span -> span.cause == Cause.PAUSE && span.toNs - startNs > 0)
                .mapToLong(span -> span.toNs - span.fromNs)
                .max()
                .orElse(0);
    }
}
