package dev.binnacle.replication.system;

import dev.binnacle.replication.runtime.Clock;
import java.util.function.LongSupplier;

/** The clock of the operating system. */
public final class SystemClock implements Clock {
    private final LongSupplier leaseTimeNs;

    public SystemClock() {
        this(System::nanoTime);
    }

    /** With another time for leases: tests let them expire without waiting. */
    public SystemClock(LongSupplier leaseTimeNs) {
        this.leaseTimeNs = leaseTimeNs;
    }

    @Override
    public long nowNs() {
        return System.nanoTime();
    }

    @Override
    public long leaseTimeNs() {
        return leaseTimeNs.getAsLong();
    }

    @Override
    public long wallTimeMs() {
        return System.currentTimeMillis();
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // only the size of batches depends on it
    public void giveWay() {
        Thread.yield();
    }
}
