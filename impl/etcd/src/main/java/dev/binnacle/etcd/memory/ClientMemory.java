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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One share of the {@link MemoryAccount}. When it is full, connections that hold little go on with its reserve, others
 * are refused or wait in turn, and the calls of stalled clients end. Thread-safe; it takes a lock only while calls
 * wait.
 */
public final class ClientMemory {
    /** A client is stalled when the member has waited this long for it to take or to send anything. */
    public static final Duration STALL = Duration.ofSeconds(10);

    static final Duration WAIT_MAX = Duration.ofSeconds(60);
    static final long CHECK_INTERVAL_MS = 100;

    /** A connection may hold this fraction of what is free in the reserve, so each leaves room for the next. */
    static final int RESERVE_FRACTION = 16;

    private static final Logger LOG = LoggerFactory.getLogger(ClientMemory.class);

    final Share share;
    final LongAdder shortfalls = new LongAdder();
    final LongSupplier clockNs;
    final Set<Reservation> waitingForClients = ConcurrentHashMap.newKeySet();
    private final LongSupplier sizeBytesMax;
    private final long reserveBytesMax;
    private final ScheduledExecutorService timer;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong usedReserveBytes = new AtomicLong();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();
    private final Turns<Waiter> waiters = new Turns<>(); // guarded by this
    private volatile boolean hasWaiters;
    private volatile boolean isClosed;
    private long nextWarningNs; // owned by the timer

    record Waiter(Reservation reservation, long sizeBytes, long sinceNs, Consumer<Boolean> onEnd) {}

    public ClientMemory(
            Share share,
            LongSupplier sizeBytesMax,
            long reserveBytesMax,
            ScheduledExecutorService timer,
            LongSupplier clockNs) {
        this.share = share;
        this.sizeBytesMax = sizeBytesMax;
        this.reserveBytesMax = reserveBytesMax;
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

    /**
     * While calls wait, those that have memory get no more. A large response asks again for each part, so the second
     * half of that share is for connections without a part. Otherwise paused readers would take all that is freed.
     */
    boolean tryTake(long sizeBytes, long ownBytes, ClientConnection connection) {
        long limit = sizeBytesMax();
        long ownLimit = share == Share.PARTS && connection.heldBytes(share) > 0 ? limit / 2 : limit;
        long used;
        do {
            used = usedBytes.get();
            boolean fits = used + sizeBytes <= ownLimit || (share.holdsMessages() && used - ownBytes <= limit / 8);
            if (!fits || (hasWaiters && ownBytes > 0)) {
                return false;
            }
        } while (!usedBytes.compareAndSet(used, used + sizeBytes));
        return true;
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

    void await(Waiter waiter, int countMax) {
        if (tryEnqueue(waiter, countMax)) {
            serveInTurn();
            scheduleCheck();
        } else {
            waiter.onEnd.accept(false);
        }
    }

    private synchronized boolean tryEnqueue(Waiter waiter, int countMax) {
        boolean hasRoom = !isClosed && waiters.hasRoom(waiter.reservation.connection(), countMax);
        if (hasRoom) {
            waiters.add(waiter.reservation.connection(), waiter);
            hasWaiters = true;
        }
        return hasRoom;
    }

    private void serveInTurn() {
        if (hasWaiters) {
            endWaits(false).forEach(Runnable::run);
        }
    }

    /** Returns the callbacks, which must run without the lock. */
    private synchronized List<Runnable> endWaits(boolean triesAll) {
        List<Runnable> callbacks = new ArrayList<>();
        boolean goesOn = true;
        while (goesOn && !waiters.isEmpty()) {
            goesOn = tryEnd(waiters.first(), callbacks);
        }
        if (triesAll) {
            waiters.toList().forEach(waiter -> tryEnd(waiter, callbacks));
        }
        hasWaiters = !waiters.isEmpty();
        return callbacks;
    }

    private boolean tryEnd(Waiter waiter, List<Runnable> callbacks) {
        Reservation reservation = waiter.reservation;
        boolean isOver =
                isClosed || reservation.isAbandoned() || clockNs.getAsLong() - waiter.sinceNs >= WAIT_MAX.toNanos();
        if (!isOver && !reservation.tryTake(waiter.sizeBytes)) {
            return false;
        }
        waiters.remove(reservation.connection(), waiter);
        callbacks.add(() -> {
            reservation.releaseIfClosed();
            waiter.onEnd.accept(!isOver);
        });
        return true;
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
        if (clockNs.getAsLong() - nextWarningNs >= 0 || !stalled.isEmpty()) {
            nextWarningNs = clockNs.getAsLong() + STALL.toNanos();
            LOG.atWarn()
                    .addKeyValue("share", share.label())
                    .addKeyValue("size-bytes", sizeBytesMax())
                    .addKeyValue("stalled-calls", stalled.size())
                    .log("a share of the memory for clients is full: calls that need much of it wait or are refused,"
                            + " and those of stalled clients end (-Xmx in BINNACLE_JAVA_OPTS sets the memory)");
        }
        stalled.forEach(Reservation::endIfStalled);
        endWaits(true).forEach(Runnable::run);
    }

    void close() {
        isClosed = true;
        endWaits(true).forEach(Runnable::run);
    }
}
