package dev.binnacle.replication.runtime;

/** The time of a member. Thread-safe. */
public interface Clock {

    /** Monotonic, as {@link System#nanoTime}. Every deadline of a member is on this clock. */
    long nowNs();

    /** The monotonic time by which leases expire. */
    default long leaseTimeNs() {
        return nowNs();
    }

    /** Milliseconds since 1970. This time may jump. */
    long wallTimeMs();

    /** Lets other threads that wait for this thread's core run first. Returns at once if there are none. */
    default void giveWay() {}
}
