package dev.binnacle.replication.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link Agent} on the thread of an event loop, in turns with the loop's own work. Items between the two then
 * need no wake-up of another thread, which takes longer than most steps of an agent.
 */
public final class EventLoopAgentRunner implements AgentRunner {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoopAgentRunner.class);

    private static final long IDLE_NS_MAX = TimeUnit.HOURS.toNanos(1);

    /**
     * After a turn with work, the agent is usually idle, and a continuation would cost a system call for nothing. But
     * wake-ups that follow each other closely could keep the loop from its sockets, so every fourth turn has one.
     */
    private static final int BUSY_TURN_COUNT_MAX = 4;

    private final ScheduledExecutorService loop;
    private final WakeupSignal wakeupSignal;
    private final Consumer<Throwable> onFailure;
    private final Agent agent;
    private final Clock clock;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopping;

    // owned by the event loop
    private int busyTurnCount; // since the last continuation
    private boolean isContinuationScheduled;
    private boolean isTimerScheduled;
    private long timerDueNs;

    /**
     * @param loop has one thread
     * @param onFailure called when the agent throws; it does not run again, and the member must stop
     */
    public EventLoopAgentRunner(
            ScheduledExecutorService loop,
            Clock clock,
            WakeupSignal wakeupSignal,
            Consumer<Throwable> onFailure,
            Agent agent) {
        this.loop = loop;
        this.clock = clock;
        this.wakeupSignal = wakeupSignal;
        this.onFailure = onFailure;
        this.agent = agent;
    }

    @Override
    public void start() {
        wakeupSignal.setWakeup(this::runSoon);
        runSoon();
    }

    @Override
    public CompletionStage<Void> stop() {
        isStopping = true;
        runSoon();
        return ended;
    }

    private void runSoon() {
        try {
            loop.execute(this::run);
        } catch (RejectedExecutionException e) {
            LOG.debug("event loop already stopped", e);
        }
    }

    private void run() {
        if (ended.isDone()) {
            return;
        }
        if (isStopping) {
            closeAgent();
            return;
        }
        try {
            doWork();
        } catch (Throwable failure) { // the top loop of an agent: the member stops
            onFailure.accept(failure);
            closeAgent();
        }
    }

    private void closeAgent() {
        try {
            agent.onClose();
        } catch (Throwable failure) { // the top loop of an agent
            onFailure.accept(failure);
        } finally {
            ended.complete(null);
        }
    }

    private void doWork() {
        wakeupSignal.cancelPark();
        if (agent.doWork() == 0 || ++busyTurnCount < BUSY_TURN_COUNT_MAX) {
            wakeupSignal.prepareToPark();
            if (agent.doWork() == 0) {
                scheduleTimer();
                return;
            }
            wakeupSignal.cancelPark();
        }
        scheduleContinuation();
    }

    /** Netty reads its sockets before a scheduled task, but not before one that is passed to {@code execute}. */
    private void scheduleContinuation() {
        busyTurnCount = 0;
        if (!isContinuationScheduled) {
            isContinuationScheduled = true;
            runAfter(0, () -> isContinuationScheduled = false);
        }
    }

    private void scheduleTimer() {
        long nowNs = clock.nowNs();
        long idleNs = Math.min(agent.idleNs(nowNs), IDLE_NS_MAX);
        long dueNs = nowNs + idleNs;
        if (!isTimerScheduled || dueNs - timerDueNs < 0) {
            isTimerScheduled = true;
            timerDueNs = dueNs;
            runAfter(idleNs, () -> isTimerScheduled &= timerDueNs != dueNs);
        }
    }

    private void runAfter(long delayNs, Runnable onDue) {
        var _ = loop.schedule(
                () -> {
                    onDue.run();
                    run();
                },
                delayNs,
                TimeUnit.NANOSECONDS);
    }
}
