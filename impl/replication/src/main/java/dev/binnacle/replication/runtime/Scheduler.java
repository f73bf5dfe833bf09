package dev.binnacle.replication.runtime;

import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/** Decides when the parts of a member run. A process has threads for that; a simulation runs one part at a time. */
public interface Scheduler {
    /** The name of the executor of {@link Timers}. The threads of the write path must never wait to pass it a task. */
    String TIMERS = "timers";

    /**
     * @param wakeupSignal the signal of all queues that the agent drains
     * @param onFailure called when the agent throws; it does not run again, and the member must stop
     */
    AgentRunner newRunner(String name, WakeupSignal wakeupSignal, Consumer<Throwable> onFailure, Agent agent);

    /** Runs tasks one at a time, in their order. They may wait for the disk. */
    ScheduledExecutorService newExecutor(String name);
}
