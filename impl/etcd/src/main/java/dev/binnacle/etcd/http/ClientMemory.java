package dev.binnacle.etcd.http;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits memory that waits for clients: requests that they have sent in part, or responses that they have not read.
 * While it is full, calls end that have held a part of it for long, so that suspended clients do not keep it from the
 * others. Thread-safe.
 */
public final class ClientMemory {
    /** Each connection has this much beyond the limit, so that small calls still work. */
    static final int CONNECTION_BYTES = 128 << 10;

    /** How far all connections together may exceed the limit. */
    static final int EXCESS_BYTES_MAX = 32 << 20;

    static final long HOLD_NS_MAX = 30_000_000_000L;
    private static final long SCAN_INTERVAL_NS = 100_000_000L;

    private final long sizeBytesMax;
    private final LongSupplier clockNs;
    private final AtomicLong usedBytes = new AtomicLong();
    private final Set<Reservation> holders = ConcurrentHashMap.newKeySet();
    private volatile long nextScanNs;

    /** @param sizeBytesMax of all calls; a single one may take more */
    public ClientMemory(long sizeBytesMax, LongSupplier clockNs) {
        this.sizeBytesMax = sizeBytesMax;
        this.clockNs = clockNs;
        this.nextScanNs = clockNs.getAsLong();
    }

    /**
     * @param connectionBytes what the calls of this connection have reserved
     * @param endCall frees the memory of the call; runs on {@code eventLoop}
     */
    public Reservation newReservation(AtomicLong connectionBytes, Executor eventLoop, Runnable endCall) {
        return new Reservation(connectionBytes, eventLoop, endCall);
    }

    /** Whether more than an eighth is used. A call should then take no memory that only makes it quicker. */
    public boolean isScarce() {
        return usedBytes.get() > sizeBytesMax / 8;
    }

    private void endOverdueCalls() {
        long nowNs = clockNs.getAsLong();
        if (nowNs - nextScanNs >= 0) {
            nextScanNs = nowNs + SCAN_INTERVAL_NS;
            holders.stream().filter(Reservation::isOverdue).forEach(Reservation::endIfOverdue);
        }
    }

    /** The memory of one call. It can be used again after {@link #release}. */
    public final class Reservation {
        private final AtomicLong connectionBytes;
        private final Executor eventLoop;
        private final Runnable endCall;
        private final AtomicLong ownBytes = new AtomicLong();
        private volatile long sinceNs;

        private Reservation(AtomicLong connectionBytes, Executor eventLoop, Runnable endCall) {
            this.connectionBytes = connectionBytes;
            this.eventLoop = eventLoop;
            this.endCall = endCall;
        }

        public boolean tryAdd(long sizeBytes) {
            if (sizeBytes == 0) {
                return true;
            }
            boolean isSmall = connectionBytes.get() + sizeBytes <= CONNECTION_BYTES;
            long used;
            do {
                used = usedBytes.get();
                boolean isExempt = isSmall && used + sizeBytes - EXCESS_BYTES_MAX <= sizeBytesMax;
                if (!isExempt && !fits(used, sizeBytes)) {
                    endOverdueCalls();
                    return false;
                }
            } while (!usedBytes.compareAndSet(used, used + sizeBytes));
            if (ownBytes.get() == 0) {
                sinceNs = clockNs.getAsLong();
                holders.add(this);
            }
            connectionBytes.addAndGet(sizeBytes);
            ownBytes.addAndGet(sizeBytes);
            return true;
        }

        /** Adds what is missing to {@code sizeBytes}. */
        public boolean tryGrowTo(long sizeBytes) {
            return tryAdd(Math.max(0, sizeBytes - ownBytes.get()));
        }

        /** The usual small calls do not keep the largest one out. */
        private boolean fits(long used, long sizeBytes) {
            return used + sizeBytes <= sizeBytesMax || used - ownBytes.get() <= sizeBytesMax / 8;
        }

        /** The client has made progress. */
        public void renew() {
            sinceNs = clockNs.getAsLong();
        }

        public void release() {
            if (ownBytes.get() > 0) {
                holders.remove(this);
                long sizeBytes = ownBytes.getAndSet(0);
                usedBytes.addAndGet(-sizeBytes);
                connectionBytes.addAndGet(-sizeBytes);
            }
        }

        private boolean isOverdue() {
            return ownBytes.get() > 0 && clockNs.getAsLong() - sinceNs >= HOLD_NS_MAX;
        }

        private void endIfOverdue() {
            try {
                eventLoop.execute(() -> {
                    if (isOverdue()) {
                        release();
                        endCall.run();
                    }
                });
            } catch (RejectedExecutionException e) {
                release(); // the server has closed all connections
            }
        }
    }
}
