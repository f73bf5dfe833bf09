package dev.binnacle.replication.runtime;

/** A part of a member that owns its state and runs on one thread. Unlike Agrona's other agents, it is never polled. */
public interface Agent extends org.agrona.concurrent.Agent {
    /** Does a bounded amount of the work that waits. Returns how much it did, 0 if there was none. */
    @Override
    int doWork();

    /** How long after {@code nowNs} the thread may sleep if no work arrives. */
    default long idleNs(long nowNs) {
        return Long.MAX_VALUE;
    }

    /** Called on the agent's thread when it stops, also after a failure. A failed agent does no further work. */
    @Override
    default void onClose() {}

    @Override
    default String roleName() {
        return getClass().getSimpleName();
    }
}
