package dev.binnacle.harness;

import dev.binnacle.harness.nemesis.RunClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Code of a test on a thread of its own, so that the run can give up on it if it hangs. */
final class Task<T> {
    /** For a start, a stop or a fault of the user's own. */
    static final Duration LIMIT = Duration.ofMinutes(1);

    interface Work {
        void run() throws Exception;
    }

    private final String name;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final Thread thread;

    private Task(String name, Callable<T> work) {
        this.name = name;
        this.thread = new Thread(() -> complete(work), "binnacle: " + name);
        thread.setDaemon(true);
    }

    /** @param name the subject of a sentence, such as "the start of n1" */
    static <T> Task<T> call(String name, Callable<T> work) {
        Task<T> task = new Task<>(name, work);
        task.thread.start();
        return task;
    }

    static Task<Boolean> run(String name, Work work) {
        return call(name, () -> {
            work.run();
            return true;
        });
    }

    private void complete(Callable<T> work) {
        try {
            result.complete(work.call());
        } catch (Exception | Error e) {
            result.completeExceptionally(e);
        }
    }

    /**
     * Returns the result. After the limit, it interrupts the task.
     *
     * @throws IOException if the task has failed or is late, or if this thread is interrupted, which it stays
     */
    T await(Duration limit) throws IOException {
        try {
            return result.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IOException(name + " has failed: " + e.getCause(), e.getCause());
        } catch (TimeoutException e) {
            interrupt();
            throw new IOException(name + " has not ended within " + RunClock.seconds(limit.toNanos()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the test was interrupted during " + name, e);
        }
    }

    /** Waits without a limit, so it is only for other tasks. Empty if this task has failed. */
    Optional<T> join() {
        return result.handle((value, failure) -> Optional.ofNullable(value)).join();
    }

    Optional<T> resultNow() {
        return isDone() ? join() : Optional.empty();
    }

    Optional<Throwable> failure() {
        return result.handle((value, failure) -> Optional.ofNullable(failure)).getNow(Optional.empty());
    }

    boolean isDone() {
        return result.isDone();
    }

    void interrupt() {
        thread.interrupt();
    }
}
