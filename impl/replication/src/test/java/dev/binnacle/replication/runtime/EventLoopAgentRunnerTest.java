package dev.binnacle.replication.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventLoopAgentRunnerTest {
    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final WakeupSignal signal = new WakeupSignal();
    private final AgentQueue<Runnable> tasks = new AgentQueue<>(8, signal);
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final Semaphore idlePeriods = new Semaphore(0);
    private final AtomicInteger closeCount = new AtomicInteger();

    private EventLoopAgentRunner start(Duration idleTime) {
        var runner = new EventLoopAgentRunner(loop, new ManualClock(), signal, failure::complete, new Agent() {
            @Override
            public int doWork() {
                return tasks.drain(Runnable::run, 1);
            }

            @Override
            public long idleNs(long nowNs) {
                idlePeriods.release();
                return idleTime.toNanos();
            }

            @Override
            public void onClose() {
                closeCount.incrementAndGet();
            }
        });
        runner.start();
        return runner;
    }

    @AfterEach
    void stopLoop() {
        loop.shutdownNow();
    }

    @Test
    void every_item_wakes_the_agent() throws InterruptedException {
        start(Duration.ofDays(1));
        Semaphore handled = new Semaphore(0);

        for (int item = 0; item < 10_000; item++) {
            tasks.offer(handled::release);
            handled.acquire();
        }

        assertThat(failure).isNotDone();
    }

    @Test
    void an_agent_without_items_runs_after_each_idle_time() throws InterruptedException {
        start(Duration.ofMillis(1));

        assertThat(idlePeriods.tryAcquire(3, 30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void no_producer_has_to_wake_an_agent_that_its_timer_has_resumed() throws Exception {
        start(Duration.ofMillis(1));
        idlePeriods.acquire();
        CompletableFuture<Boolean> isParkedAtWork = new CompletableFuture<>();

        // Between two runs of the agent, the item arrives without a wake-up.
        loop.execute(() -> {
            signal.cancelPark();
            tasks.offer(() -> isParkedAtWork.complete(signal.isParked()));
            signal.prepareToPark();
        });

        assertThat(isParkedAtWork.get()).isFalse();
    }

    @Test
    void a_busy_agent_leaves_time_for_the_loop_and_can_be_stopped() throws Exception {
        EventLoopAgentRunner runner = start(Duration.ofDays(1));
        addWorkForever();

        loop.submit(() -> {}).get();
        runner.stop().toCompletableFuture().get(30, TimeUnit.SECONDS);

        assertThat(closeCount).hasValue(1);
    }

    private void addWorkForever() {
        tasks.offer(this::addWorkForever);
    }

    @Test
    void a_failed_agent_is_reported_and_closed_once() throws Exception {
        EventLoopAgentRunner runner = start(Duration.ofDays(1));

        tasks.offer(() -> {
            throw new AssertionError("broken invariant");
        });

        assertThat(failure.get()).hasMessage("broken invariant");
        assertThat(loop.submit(closeCount::get).get()).isOne();
        runner.stop().toCompletableFuture().get(30, TimeUnit.SECONDS);
        assertThat(loop.submit(closeCount::get).get()).isOne();
    }
}
