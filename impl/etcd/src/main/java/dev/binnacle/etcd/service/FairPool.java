package dev.binnacle.etcd.service;

import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.store.Turns;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/** Threads that take the tasks of connections in turn. Thread-safe. */
public final class FairPool {
    /** More than calls can run. The tasks of calls that have ended stay until their turn. */
    private static final int WAITING_COUNT_MAX = 1 << 15;

    private final ExecutorService threads;
    private final Turns<Task> waiting = new Turns<>(); // guarded by this
    private long taskCount; // guarded by this

    private record Task(long number, Object owner, Runnable work) {}

    public FairPool(ServiceEnvironment environment, String name, int threadCount) {
        this.threads = environment.pools().create(name, threadCount, WAITING_COUNT_MAX);
    }

    Executor of(Object owner) {
        return work -> add(owner, work);
    }

    private synchronized void add(Object owner, Runnable work) {
        if (!waiting.hasRoom(owner, WAITING_COUNT_MAX)) {
            throw new RejectedExecutionException("too many tasks wait");
        }
        threads.execute(() -> next().run());
        waiting.add(owner, new Task(taskCount++, owner, work));
    }

    private synchronized Runnable next() {
        Task task = waiting.first();
        waiting.remove(task.owner, task);
        return task.work;
    }

    public void run(UnaryCall<?> call, Runnable task) {
        if (isClosed()) {
            call.fail(EtcdErrors.STOPPED);
        } else {
            call.runOn(of(call.connection()), task);
        }
    }

    boolean isClosed() {
        return threads.isShutdown();
    }

    public void close() {
        threads.shutdown();
    }
}
