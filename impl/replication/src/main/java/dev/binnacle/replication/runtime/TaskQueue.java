package dev.binnacle.replication.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The tasks of an agent, in their order, from many producers. No producer ever waits. The work of clients is refused
 * while the queue is full. The member's own work, such as committed entries, must not get lost, and is always accepted.
 */
public final class TaskQueue<T> {
    private final Queue<T> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final int countMax;
    private final WakeupSignal consumerSignal;

    /**
     * @param countMax the number of tasks with which the queue is full
     * @param consumerSignal the signal of the agent that drains this queue
     */
    public TaskQueue(int countMax, WakeupSignal consumerSignal) {
        this.countMax = countMax;
        this.consumerSignal = consumerSignal;
    }

    public int countMax() {
        return countMax;
    }

    public boolean isFull() {
        return count.get() >= countMax;
    }

    /** Returns false if the queue is full. */
    public boolean offer(T task) {
        if (isFull()) {
            return false;
        }
        add(task);
        return true;
    }

    /** Adds a task also to a full queue. The caller must limit the number of such tasks. */
    public void add(T task) {
        count.incrementAndGet();
        tasks.add(task);
        consumerSignal.wake();
    }

    /** Consumer only. Returns how many tasks were handled, at most {@code batchCountMax}. */
    public int drain(Consumer<T> handler, int batchCountMax) {
        int handledCount = 0;
        T task;
        while (handledCount < batchCountMax && (task = tasks.poll()) != null) {
            count.decrementAndGet();
            handledCount++;
            handler.accept(task);
        }
        return handledCount;
    }
}
