package dev.binnacle.replication.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks one at a time, reports those that throw, and drops those that come after its end. Thread-safe. */
public final class Worker implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    private final ScheduledExecutorService executor;
    private final Consumer<Throwable> onFailure;

    public Worker(ScheduledExecutorService executor, Consumer<Throwable> onFailure) {
        this.executor = executor;
        this.onFailure = onFailure;
    }

    @Override
    public void execute(Runnable task) {
        schedule(Duration.ZERO, task);
    }

    public void schedule(Duration delay, Runnable task) {
        try {
            var _ = executor.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("dropped a task of a worker that has ended", e);
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable failure) { // the top loop of a worker
            onFailure.accept(failure);
        }
    }

    /** Completes on this worker: with true when {@code event} has completed, or with false after {@code timeout}. */
    public CompletableFuture<Boolean> await(CompletionStage<?> event, Duration timeout) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        var _ = event.whenComplete((value, failure) -> execute(() -> result.complete(true)));
        schedule(timeout, () -> result.complete(false));
        return result;
    }

    /** Completes on this worker after {@code delay}. */
    public CompletableFuture<Boolean> sleep(Duration delay) {
        return await(new CompletableFuture<>(), delay);
    }

    /** Tasks that are due still run. */
    public void shutDown() {
        executor.shutdown();
    }
}
