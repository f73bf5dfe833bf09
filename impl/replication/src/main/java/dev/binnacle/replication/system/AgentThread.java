package dev.binnacle.replication.system;

import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.WakeupSignal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs an {@link Agent} in Agrona's runner, until it is stopped or fails for the first time. */
final class AgentThread implements AgentRunner {
    private static final Logger LOG = LoggerFactory.getLogger(AgentThread.class);

    private final Thread thread;
    private final WakeupSignal wakeupSignal;
    private final Agent agent;
    private final Consumer<Throwable> onFailure;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopping;
    private @Nullable Throwable failure; // owned by the thread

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
        LockSupport.unpark(thread);
        return ended;
    }

    private void run() {
        var idleStrategy = new SignalledIdleStrategy(wakeupSignal, agent);
        try {
            new org.agrona.concurrent.AgentRunner(idleStrategy, this::onError, null, new StoppingAgent()).run();
            if (failure == null && !isStopping) {
                failure = new IllegalStateException("the thread " + thread.getName() + " was interrupted");
            }
        } catch (Error e) { // the runner throws an error of closing again
            onError(e);
        }
        try {
            if (failure != null) {
                onFailure.accept(failure);
            }
        } finally {
            ended.complete(null);
        }
    }

    /** Keeps the first failure. A failed agent may throw again when it is closed. */
    private void onError(Throwable error) {
        if (failure == null && !(error instanceof AgentTerminationException)) {
            LOG.debug("agent thread {} failed", thread.getName(), error);
            failure = error;
        }
    }

    /** The runner would go on after an exception, and would not close the agent after an error. */
    private final class StoppingAgent implements Agent {
        @Override
        public int doWork() {
            try {
                if (!isStopping) {
                    return agent.doWork();
                }
            } catch (Throwable e) { // the top loop of an agent: the member stops
                onError(e);
            }
            throw new AgentTerminationException();
        }

        @Override
        public void onClose() {
            agent.onClose();
        }
    }
}
