package dev.binnacle.server;

import dev.binnacle.node.runtime.Agent;
import dev.binnacle.node.runtime.AgentRunner;
import dev.binnacle.node.runtime.WakeupSignal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs an {@link Agent}. */
final class AgentThread implements AgentRunner {
    private static final Logger LOG = LoggerFactory.getLogger(AgentThread.class);

    private final Thread thread;
    private final WakeupSignal wakeupSignal;
    private final Agent agent;
    private final Consumer<Throwable> onFailure;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopping;

    /**
     * @param wakeupSignal the signal of all queues that the agent drains
     * @param onFailure called when the agent throws; the thread ends then, and the member must stop
     */
    AgentThread(String name, WakeupSignal wakeupSignal, Consumer<Throwable> onFailure, Agent agent) {
        this.wakeupSignal = wakeupSignal;
        this.agent = agent;
        this.onFailure = onFailure;
        this.thread = new Thread(this::run, name);
        this.thread.setDaemon(true);
    }

    @Override
    public void start() {
        wakeupSignal.setWakeup(() -> LockSupport.unpark(thread));
        thread.start();
    }

    @Override
    public CompletionStage<Void> stop() {
        isStopping = true;
        wakeupSignal.prepareToPark();
        wakeupSignal.wake();
        return ended;
    }

    /** A failed agent may throw the same exception again when it is closed, which try-with-resources cannot report. */
    private void run() {
        Throwable ofWork = attempt(this::work);
        Throwable ofClosing = attempt(agent::close);
        Throwable failure = ofWork != null ? ofWork : ofClosing;
        try {
            if (failure != null) {
                onFailure.accept(failure);
            }
        } finally {
            ended.complete(null);
        }
    }

    private void work() {
        while (!isStopping) {
            if (agent.doWork() == 0) {
                idle();
            }
        }
    }

    private @Nullable Throwable attempt(Runnable step) {
        try {
            step.run();
            return null;
        } catch (Throwable failure) { // the top loop of an agent: the member stops
            LOG.debug("agent thread {} failed", thread.getName(), failure);
            return failure;
        }
    }

    private void idle() {
        wakeupSignal.prepareToPark();
        if (agent.doWork() == 0 && !isStopping && wakeupSignal.isParked()) {
            LockSupport.parkNanos(wakeupSignal, agent.idleNs(System.nanoTime()));
        }
        wakeupSignal.cancelPark();
    }
}
