package dev.binnacle.backup.format;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/** Runs each task at once, unless it is told to hold them. */
public final class QueuedExecutor implements Executor {
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean isHolding;

    @Override
    public void execute(Runnable task) {
        if (isHolding) {
            tasks.add(task);
        } else {
            task.run();
        }
    }

    public void hold() {
        isHolding = true;
    }

    public int waitingCount() {
        return tasks.size();
    }

    public void runNext() {
        tasks.remove().run();
    }

    /** Runs the waiting tasks, and holds no further ones. */
    public void release() {
        isHolding = false;
        while (!tasks.isEmpty()) {
            runNext();
        }
    }
}
