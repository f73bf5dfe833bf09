package dev.binnacle.replication.runtime;

import java.lang.invoke.VarHandle;

/**
 * Lets a thread sleep until there is work for it. The consumer sets the parked flag, checks its queues once more, and
 * then sleeps. A producer adds its item and then reads the flag. Each side writes before it reads, so no wake-up is
 * lost.
 */
public final class WakeupSignal {
    private volatile boolean isParked;
    private volatile Runnable wakeup = () -> {};

    /** Sets what resumes the consumer, before it parks for the first time. */
    public void setWakeup(Runnable newWakeup) {
        wakeup = newWakeup;
    }

    /** Any thread, after its item is in the queue. */
    public void wake() {
        // A queue publishes an item with a release store, and the read of the flag may be reordered before it (even on
        // x86). Then the consumer's second check finds the queue empty, this read finds the consumer awake, and the
        // item waits. See WakeupStress.
        VarHandle.fullFence();
        if (isParked) {
            isParked = false;
            wakeup.run();
        }
    }

    /** Called by the consumer, which must check its queues again before it sleeps. */
    public void prepareToPark() {
        isParked = true;
    }

    /** False once {@link #wake} was called after {@link #prepareToPark}. */
    public boolean isParked() {
        return isParked;
    }

    public void cancelPark() {
        isParked = false;
    }
}
