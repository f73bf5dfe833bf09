package dev.binnacle.etcd.memory;

import dev.binnacle.store.Turns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One share of the {@link MemoryAccount}. When it is full, connections that hold little go on with its reserve, others
 * wait in turn, and the calls of stalled clients end. Thread-safe; it takes a lock only while calls wait.
 */
public final class ClientMemory {
    /** A client is stalled when the member has waited this long for it to take or to send anything. */
    public static final Duration STALL = Duration.ofSeconds(10);

    static final long CHECK_INTERVAL_MS = 100;

    /** A connection may hold this fraction of what is free in the reserve, so each leaves room for the next. */
    static final int RESERVE_FRACTION = 16;

    /** After this time, smaller calls no longer take the room that the oldest waiter needs. */
    static final Duration PATIENCE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ClientMemory.class);

    final Share share;
    final LongAdder shortfalls = new LongAdder();
    final LongSupplier clockNs;
    final Set<Reservation> waitingForClients = ConcurrentHashMap.newKeySet();
    private final LongSupplier sizeBytesMax;
    private final long reserveBytesMax;
    private final LongSupplier spareBytes;
    private final ScheduledExecutorService timer;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong usedReserveBytes = new AtomicLong();
    private final AtomicLong unloggedStallCount = new AtomicLong();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();
    private final Turns<Waiter> waiters = new Turns<>(); // guarded by this
    private volatile boolean hasWaiters;
    private volatile @Nullable Waiter overdue; // written under the lock
    private volatile boolean isClosed;
    private long nextWarningNs; // owned by the timer

    /** Each size of a connection has its own turn, so that a small call does not wait for all its large ones. */
    private record Owner(ClientConnection connection, int magnitude) {}

    record Waiter(Reservation reservation, long sizeBytes, long sinceNs, Consumer<Boolean> onEnd) {
        private Owner owner() {
            return new Owner(reservation.connection(), Long.numberOfLeadingZeros(sizeBytes) / 3);
        }
    }

    /** @param spareBytes of the heap, which no share uses at present */
    public ClientMemory(
            Share share,
            LongSupplier sizeBytesMax,
            long reserveBytesMax,
            LongSupplier spareBytes,
            ScheduledExecutorService timer,
            LongSupplier clockNs) {
        this.share = share;
        this.sizeBytesMax = sizeBytesMax;
        this.reserveBytesMax = reserveBytesMax;
        this.spareBytes = spareBytes;
        this.timer = timer;
        this.clockNs = clockNs;
        this.nextWarningNs = clockNs.getAsLong();
    }

    /** For memory that never waits for its client. */
    public Reservation newReservation(ClientConnection connection) {
        return newReservation(connection, Runnable::run, () -> {});
    }

    /**
     * @param endCall runs on {@code eventLoop} if the client is stalled; the call releases its memory once that is free
     */
    public Reservation newReservation(ClientConnection connection, Executor eventLoop, Runnable endCall) {
        return new Reservation(this, connection, eventLoop, endCall);
    }

    /** How often {@link Reservation#tryAdd} has failed. */
    public long shortfallCount() {
        return shortfalls.sum();
    }

    /** Counts a call that has ended for lack of memory, as if {@link Reservation#tryAdd} had failed. */
    public void countShortfall() {
        shortfalls.increment();
    }

    /** With the reserve. */
    public long usedBytes() {
        return usedBytes.get() + usedReserveBytes.get();
    }

    /** Without the reserve. */
    public long sizeBytesMax() {
        return sizeBytesMax.getAsLong();
    }

    /** Whether more than a quarter is used. A call should then take no memory that only makes it quicker. */
    public boolean isScarce() {
        return usedBytes.get() > sizeBytesMax() / 4;
    }

    public boolean hasWaiters() {
        return hasWaiters;
    }

    /** While calls wait, those that have memory get more only in their turn. */
    boolean tryTake(Reservation taker, long sizeBytes, long ownBytes, boolean hasTurn) {
        long limit = sizeBytesMax();
        long keptBytes = keptBytes(taker, limit);
        if (keptBytes >= limit && !hasTurn) {
            return false;
        }
        long ownLimit = Math.min(limitOf(taker.connection(), limit), limit - keptBytes);
        long used;
        do {
            used = usedBytes.get();
            boolean fits = used + sizeBytes <= ownLimit || (share.holdsMessages() && used - ownBytes <= limit / 8);
            if (!fits || (hasWaiters && ownBytes > 0 && !hasTurn)) {
                return false;
            }
        } while (!usedBytes.compareAndSet(used, used + sizeBytes));
        return true;
    }

    /**
     * The clients decide how long requests and responses keep their memory, so a slow one must not take all that is
     * freed. A connection leaves as much for others as it holds. The second half of the parts is for connections
     * without a part, because a large response asks again for each.
     */
    private long limitOf(ClientConnection connection, long limit) {
        long heldBytes = connection.heldBytes(share);
        return switch (share) {
            case REQUESTS, RESPONSES -> limit - heldBytes;
            case PARTS -> heldBytes > 0 ? limit / 2 : limit;
            case CALLS, WRITES, EVENTS, WATCHES, WAITING -> limit;
        };
    }

    /** What is kept free for another call. Only writes leave their share so soon that all of it may be kept. */
    @SuppressWarnings("ReferenceEquality") // each call has its own reservation
    private long keptBytes(Reservation taker, long limit) {
        Waiter oldest = overdue;
        if (oldest == null || oldest.reservation == taker) {
            return 0;
        }
        return Math.min(oldest.sizeBytes, share == Share.WRITES ? limit : limit / 2);
    }

    /** A waiter that its own connection holds back gains nothing from free room. */
    private synchronized void findOverdue() {
        Waiter oldest = null;
        long beforeNs = clockNs.getAsLong() - PATIENCE.toNanos();
        for (Waiter waiter : waiters.firstOfEach()) {
            ClientConnection connection = waiter.reservation.connection();
            boolean canGain = share == Share.WRITES
                    || connection.heldBytes(share) + waiter.sizeBytes <= limitOf(connection, sizeBytesMax());
            if (canGain && waiter.sinceNs - beforeNs < 0) {
                oldest = waiter;
                beforeNs = waiter.sinceNs;
            }
        }
        overdue = oldest;
    }

    /** Under the lock. Returns whether it has waited. */
    @SuppressWarnings("ReferenceEquality") // each wait is another object
    private boolean remove(Waiter waiter) {
        if (overdue == waiter) {
            overdue = null;
        }
        return waiters.remove(waiter.owner(), waiter);
    }

    /** Exceeds the share by up to a half, if the heap has that to spare. */
    boolean tryOverdraw(long sizeBytes) {
        long usedMax = sizeBytesMax() * 3 / 2 - sizeBytes;
        return sizeBytes <= spareBytes.getAsLong()
                && usedBytes.getAndUpdate(used -> used <= usedMax ? used + sizeBytes : used) <= usedMax;
    }

    boolean tryTakeReserve(long sizeBytes, ClientConnection connection) {
        scheduleCheck();
        long usedMax = reserveBytesMax - RESERVE_FRACTION * (connection.heldBytes(share) + sizeBytes);
        return usedReserveBytes.getAndUpdate(used -> used <= usedMax ? used + sizeBytes : used) <= usedMax;
    }

    void giveBack(long sizeBytes, long reserveBytes) {
        usedBytes.addAndGet(-sizeBytes);
        if (reserveBytes > 0) {
            usedReserveBytes.addAndGet(-reserveBytes);
        }
        serveInTurn();
    }

    void await(Waiter waiter) {
        synchronized (this) {
            waiters.add(waiter.owner(), waiter);
            hasWaiters = true;
        }
        if (isClosed || waiter.reservation.isAbandoned()) {
            cancel(waiter);
        }
        serveInTurn();
        scheduleCheck();
    }

    /** Ends the wait, unless it has ended. */
    void cancel(Waiter waiter) {
        boolean wasWaiting;
        synchronized (this) {
            wasWaiting = remove(waiter);
            hasWaiters = !waiters.isEmpty();
        }
        if (wasWaiting) {
            waiter.onEnd.accept(false);
        }
    }

    private void serveInTurn() {
        if (hasWaiters) {
            endWaits(false).forEach(Runnable::run);
        }
    }

    /**
     * Returns the callbacks, which must run without the lock.
     *
     * @param triesAll whether the others may pass a waiter for which the share has no room
     */
    private synchronized List<Runnable> endWaits(boolean triesAll) {
        List<Runnable> callbacks = new ArrayList<>();
        Waiter ended;
        while ((ended = endFirst(triesAll, callbacks)) != null) {
            remove(ended);
        }
        hasWaiters = !waiters.isEmpty();
        return callbacks;
    }

    private @Nullable Waiter endFirst(boolean triesAll, List<Runnable> callbacks) {
        for (Waiter waiter : waiters.firstOfEach()) {
            Reservation reservation = waiter.reservation;
            boolean isOver = isClosed || reservation.isAbandoned();
            if (isOver || reservation.tryTake(waiter.sizeBytes, true)) {
                callbacks.add(() -> {
                    reservation.releaseIfClosed();
                    waiter.onEnd.accept(!isOver);
                });
                return waiter;
            }
            if (!triesAll && usedBytes.get() + waiter.sizeBytes > sizeBytesMax()) {
                break;
            }
        }
        return null;
    }

    void countStalled() {
        unloggedStallCount.incrementAndGet();
        scheduleCheck();
    }

    private void scheduleCheck() {
        try {
            if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
                var _ = timer.schedule(this::check, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("timer already stopped", e); // all connections are closed
        }
    }

    /** Follows each lack of memory. A waiter that still does not fit schedules the next check. */
    private void check() {
        isCheckScheduled.set(false);
        List<Reservation> stalled = waitingForClients.stream()
                .filter(held -> held.hasWaitedForClient(STALL))
                .toList();
        long stallCount = unloggedStallCount.getAndSet(0);
        if (clockNs.getAsLong() - nextWarningNs >= 0 || stallCount > 0) {
            nextWarningNs = clockNs.getAsLong() + STALL.toNanos();
            LOG.atWarn()
                    .addKeyValue("share", share.label())
                    .addKeyValue("size-bytes", sizeBytesMax())
                    .addKeyValue("stalled-calls", stallCount)
                    .log("a share of the memory for clients is full: calls that need much of it wait,"
                            + " and those of stalled clients end (-Xmx in BINNACLE_JAVA_OPTS sets the memory)");
        }
        stalled.forEach(Reservation::endIfStalled);
        if (share == Share.REQUESTS || share == Share.RESPONSES || share == Share.WRITES) {
            findOverdue();
        }
        endWaits(true).forEach(Runnable::run);
    }

    void close() {
        isClosed = true;
        endWaits(true).forEach(Runnable::run);
    }
}
