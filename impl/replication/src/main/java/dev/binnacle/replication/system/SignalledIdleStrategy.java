package dev.binnacle.replication.system;

import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.WakeupSignal;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Parks the thread of an agent until a producer wakes it. Agrona's own strategies poll, which costs either a core or
 * latency. The first idle round only announces the sleep, so the agent checks its queues once more before it parks.
 */
final class SignalledIdleStrategy implements IdleStrategy {
    private final WakeupSignal signal;
    private final Agent agent;

    SignalledIdleStrategy(WakeupSignal signal, Agent agent) {
        this.signal = signal;
        this.agent = agent;
    }

    @Override
    public void idle(int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (signal.isParked()) {
            LockSupport.parkNanos(signal, agent.idleNs(System.nanoTime()));
            signal.cancelPark();
        } else {
            signal.prepareToPark();
        }
    }

    @Override
    public void reset() {
        if (signal.isParked()) {
            signal.cancelPark();
        }
    }
}
