package dev.binnacle.harness;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Work of which one run serves all who have asked before it began. So nobody waits for more than two runs, however many
 * ask. It gets a thread of its own, because it would hold up other virtual threads. Thread-safe.
 */
final class SharedWork<T> {
    private final String name;
    private final Callable<T> work;
    private final Object running = new Object();
    private @Nullable Task<T> waiting; // the run that has not begun; guarded by this

    SharedWork(String name, Callable<T> work) {
        this.name = name;
        this.work = work;
    }

    /** Returns the result of a run that begins after this call. */
    T awaitNext() throws IOException {
        return next().await(Task.LIMIT);
    }

    private synchronized Task<T> next() {
        if (waiting == null) {
            waiting = Task.call(name, this::run);
        }
        return waiting;
    }

    private T run() throws Exception {
        synchronized (running) {
            synchronized (this) {
                waiting = null;
            }
            return work.call();
        }
    }
}
