package dev.binnacle.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Equal workers, one for each processor. */
final class WorkerPool implements AutoCloseable {
    /** Each worker may take 2 GiB of heap. */
    private static final int WORKER_COUNT_MAX = 4;

    interface Job<T> {
        void run(CheckExecutor worker, T item) throws IOException;
    }

    private final List<WorkerProcess> workers = new ArrayList<>();

    /** The parameters are those of {@link WorkerProcess}; each worker gets a folder of its own in {@code folder}. */
    WorkerPool(Path folder, Path workingDirectory, List<String> options, List<String> arguments) throws IOException {
        int count = Math.min(Runtime.getRuntime().availableProcessors(), WORKER_COUNT_MAX);
        for (int i = 1; i <= count; i++) {
            workers.add(new WorkerProcess(folder.resolve("worker-" + i), workingDirectory, options, arguments));
        }
    }

    List<String> checkNames() throws IOException {
        return workers.get(0).checkNames();
    }

    /** Runs the job once for each item, on whichever worker is free. After a failure, no further job begins. */
    <T> void forEach(List<T> items, Job<T> job) throws IOException {
        Queue<T> left = new ConcurrentLinkedQueue<>(items);
        try {
            CompletableFuture.allOf(workers.stream()
                            .map(worker -> CompletableFuture.runAsync(
                                    () -> drain(left, worker, job), task -> new Thread(task, "mutants").start()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw new IOException(failure.getMessage(), failure);
            }
            throw e;
        }
    }

    private static <T> void drain(Queue<T> left, CheckExecutor worker, Job<T> job) {
        try {
            for (T item = left.poll(); item != null; item = left.poll()) {
                job.run(worker, item);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        } finally {
            left.clear();
        }
    }

    @Override
    public void close() {
        workers.forEach(WorkerProcess::close);
    }
}
