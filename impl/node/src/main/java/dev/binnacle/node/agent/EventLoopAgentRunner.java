package dev.binnacle.node.agent;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an {@link Agent} on the thread of an event loop, in turns with the loop's own work. Items between the two then need no
 * wake-up of another thread, which takes longer than most steps of an agent.
 */
public final class EventLoopAgentRunner {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoopAgentRunner.class);

    private final ScheduledExecutorService loop;
    private final WakeupSignal wakeupSignal;
    private final Consumer<Throwable> onFailure;
    private final Agent agent;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isStopping;

    // owned by the event loop
    private boolean isContinuationScheduled;
    private boolean isTimerScheduled;

    /**
     * @param loop has one thread
     * @param onFailure called when the agent throws; it does not run again, and the member must stop
     * @param agent must not shorten an idle time that it has returned
     */
    public EventLoopAgentRunner(
            ScheduledExecutorService loop, WakeupSignal wakeupSignal, Consumer<Throwable> onFailure, Agent agent) {
        this.loop = loop;
        this.wakeupSignal = wakeupSignal;
        this.onFailure = onFailure;
        this.agent = agent;
    }

    public void start() {
        wakeupSignal.setWakeup(this::runSoon);
        runSoon();
    }

    /** Closes the agent and waits up to {@code timeoutMs} for that. */
    public void stop(long timeoutMs) throws InterruptedException {
        isStopping = true;
        runSoon();
        if (!ended.await(timeoutMs, TimeUnit.MILLISECONDS)) {
            LOG.warn("an agent did not stop within {} ms", timeoutMs);
        }
    }

    private void runSoon() {
        try {
            loop.execute(this::run);
        } catch (RejectedExecutionException e) {
            LOG.debug("event loop already stopped", e);
        }
    }

    private void run() {
        if (ended.getCount() == 0) {
            return;
        }
        try {
            if (isStopping) {
                agent.close();
                ended.countDown();
            } else {
                doWork();
            }
        } catch (Throwable failure) { // the top loop of an agent: the member stops
            ended.countDown();
            onFailure.accept(failure);
        }
    }

    private void doWork() {
        wakeupSignal.cancelPark();
        if (agent.doWork() == 0) {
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
        if (!isContinuationScheduled) {
            isContinuationScheduled = true;
            runAfter(0, () -> isContinuationScheduled = false);
        }
    }

    private void scheduleTimer() {
        if (!isTimerScheduled) {
            isTimerScheduled = true;
            runAfter(agent.idleNs(System.nanoTime()), () -> isTimerScheduled = false);
        }
    }

    private void runAfter(long delayNs, Runnable onDue) {
        var unused = loop.schedule(
                () -> {
                    onDue.run();
                    run();
                },
                delayNs,
                TimeUnit.NANOSECONDS);
    }
}
