package dev.binnacle.replication.runtime;

import java.util.function.Consumer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * A bounded lock-free queue from many producers to one agent. It passes references to immutable objects, so that a
 * value of 1.5 MiB costs no more than a tick.
 *
 * <p>A producer wakes the consumer only if it is parked: an idle member runs nothing but its ticks, and a busy one
 * makes no system call here.
 */
public final class AgentQueue<T> {

    private final ManyToOneConcurrentArrayQueue<T> queue;
    private final WakeupSignal consumerSignal;

    /** @param consumerSignal the signal of the agent that drains this queue */
    public AgentQueue(int capacity, WakeupSignal consumerSignal) {
        this.queue = new ManyToOneConcurrentArrayQueue<>(capacity);
        this.consumerSignal = consumerSignal;
    }

    /** Any thread. Returns false when the queue is full. */
    public boolean offer(T item) {
        boolean isAccepted = queue.offer(item);
        consumerSignal.wake();
        return isAccepted;
    }

    /** Consumer only. Returns how many items were handled, at most {@code countMax}. */
    public int drain(Consumer<T> handler, int countMax) {
        return queue.drain(handler, countMax);
    }
}
