package dev.binnacle.replication.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WorkerTest {
    private final ManualClock clock = new ManualClock();
    private final List<String> events = new ArrayList<>();
    private final Worker worker = new Worker(new ManualExecutor(clock), failure -> events.add("failed: " + failure));

    @Test
    void a_task_that_throws_is_reported_and_the_next_one_runs() {
        worker.execute(() -> {
            throw new AssertionError("broken");
        });
        worker.execute(() -> events.add("next"));
        clock.settle();

        assertThat(events).containsExactly("failed: java.lang.AssertionError: broken", "next");
    }

    @Test
    void a_worker_that_has_ended_runs_only_the_tasks_from_before() {
        worker.execute(() -> events.add("before"));

        worker.shutDown();
        worker.execute(() -> events.add("after"));
        clock.settle();

        assertThat(events).containsExactly("before");
    }

    @Test
    void a_wait_tells_whether_its_event_came_before_the_timeout() {
        CompletableFuture<Boolean> event = new CompletableFuture<>();
        CompletableFuture<Boolean> patient = worker.await(event, Duration.ofMillis(11));
        CompletableFuture<Boolean> impatient = worker.await(event, Duration.ofMillis(10));

        clock.advanceMs(10);
        event.completeExceptionally(new IOException("also a failure is an end"));
        clock.settle();

        assertThat(patient).isCompletedWithValue(true);
        assertThat(impatient).isCompletedWithValue(false);
    }

    @Test
    void a_repeated_task_runs_at_once_and_then_until_it_has_had_enough() {
        Timers timers = clock.timers().on(worker);

        timers.repeat(Duration.ofMillis(10), () -> events.add(clock.wallTimeMs() + " ms") && events.size() < 3);
        clock.advanceMs(100);

        assertThat(events).containsExactly("0 ms", "10 ms", "20 ms");
    }
}
