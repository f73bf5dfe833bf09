package dev.binnacle.node.runtime;

import java.util.function.LongSupplier;

/** The time of a member. Thread-safe. */
public interface Clock {
    Clock SYSTEM = withLeaseTime(System::nanoTime);

    /** Monotonic, as {@link System#nanoTime}. Every deadline of a member is on this clock. */
    long nowNs();

    /** The monotonic time by which leases expire. */
    default long leaseTimeNs() {
        return nowNs();
    }

    /** Milliseconds since 1970. This time may jump. */
    long wallTimeMs();

    /** The clock of the system, except for leases: tests let them expire without waiting. */
    static Clock withLeaseTime(LongSupplier leaseTimeNs) {
        return new Clock() {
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
        };
    }
}
