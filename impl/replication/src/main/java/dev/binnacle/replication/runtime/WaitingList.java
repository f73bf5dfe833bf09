package dev.binnacle.replication.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Requests that wait for an event, such as an applied index or a new leader. Their number is limited, and each has a
 * deadline. Exactly one caller removes a request, and answers it. Thread-safe and lock-free.
 */
public final class WaitingList<T> {
    /** A request times out at most this long after its deadline. */
    public static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** Returned in place of a ticket when the list is full. */
    public static final long FULL = -1;

    /** The timeout of a request that waits for as long as the member runs. */
    public static final long FOREVER_NS = Long.MAX_VALUE / 2;

    private final Timers timers;
    private final int countMax;
    private final Consumer<T> onTimeout;
    private final NavigableMap<Long, Waiting<T>> byTicket = new ConcurrentSkipListMap<>();
    private final AtomicLong nextTicket = new AtomicLong();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    private record Waiting<T>(T request, long deadlineNs) {}

    /** @param onTimeout answers a request that was removed at its deadline, on the thread of {@code timers} */
    public WaitingList(Timers timers, int countMax, Consumer<T> onTimeout) {
        this.timers = timers;
        this.countMax = countMax;
        this.onTimeout = onTimeout;
    }

    /** Returns a ticket for {@link #remove}, or {@link #FULL}. */
    public long add(T request, long deadlineNs) {
        if (count.incrementAndGet() > countMax) {
            count.decrementAndGet();
            return FULL;
        }
        long ticket = nextTicket.getAndIncrement();
        byTicket.put(ticket, new Waiting<>(request, deadlineNs));
        scheduleCheck();
        return ticket;
    }

    /** Returns false if the request was removed before. */
    public boolean remove(long ticket) {
        boolean isRemoved = byTicket.remove(ticket) != null;
        if (isRemoved) {
            count.decrementAndGet();
        }
        return isRemoved;
    }

    /** Removes the requests whose event has come, and passes them to {@code answer}, the oldest first. */
    public void removeIf(Predicate<T> isDue, Consumer<T> answer) {
        removeWhere(waiting -> isDue.test(waiting.request), answer);
    }

    /** Removes and returns the oldest request if its event has come, and returns null otherwise. */
    public @Nullable T pollIf(Predicate<T> isDue) {
        Map.Entry<Long, Waiting<T>> oldest;
        while (!isEmpty() && (oldest = byTicket.firstEntry()) != null && isDue.test(oldest.getValue().request)) {
            if (remove(oldest.getKey())) {
                return oldest.getValue().request;
            }
        }
        return null;
    }

    public boolean isEmpty() {
        return count.get() == 0;
    }

    public void removeAll(Consumer<T> answer) {
        removeWhere(waiting -> true, answer);
    }

    /** Visits the requests without removing them, the oldest first. */
    public void forEach(Consumer<T> visitor) {
        byTicket.values().forEach(waiting -> visitor.accept(waiting.request));
    }

    private void removeWhere(Predicate<Waiting<T>> condition, Consumer<T> answer) {
        if (!isEmpty()) {
            byTicket.forEach((ticket, waiting) -> {
                if (condition.test(waiting) && remove(ticket)) {
                    answer.accept(waiting.request);
                }
            });
        }
    }

    private void scheduleCheck() {
        if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
            timers.after(CHECK_INTERVAL, this::check);
        }
    }

    private void check() {
        long nowNs = timers.nowNs();
        removeWhere(waiting -> waiting.deadlineNs - nowNs <= 0, onTimeout);
        isCheckScheduled.set(false);
        if (!isEmpty()) {
            scheduleCheck();
        }
    }
}
