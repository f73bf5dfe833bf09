package dev.binnacle.harness;

import dev.binnacle.checker.broker.Promise;
import dev.binnacle.harness.broker.Delivery;
import dev.binnacle.harness.broker.Ordering;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The operations, the drain and the judge of a test of a message broker, for {@link FaultTest#workload}. Each message
 * is a text of digits that no other message of the run has. Each call must return within the test's timeout, also if
 * the broker has no message.
 *
 * @param <C> the client of the broker
 */
public final class Workload<C> {
    /**
     * Sends a message to a queue, and returns when the broker has confirmed it.
     *
     * @param <C> the client of the broker
     */
    @FunctionalInterface
    public interface Send<C> {
        void send(C client, String message) throws Exception;
    }

    /**
     * Takes one message from a queue, or returns null if none comes.
     *
     * @param <C> the client of the broker
     * @param <M> the message
     */
    @FunctionalInterface
    public interface Receive<C, M> {
        @Nullable
        M receive(C client) throws Exception;
    }

    /**
     * Sends a message to a log, and returns its offset when the broker has confirmed it; -1 if the broker names none.
     *
     * @param <C> the client of the broker
     */
    @FunctionalInterface
    public interface Append<C> {
        long append(C client, String message) throws Exception;
    }

    /**
     * Returns the next messages of a log with their offsets, from this offset on: any number of them, or none.
     *
     * @param <C> the client of the broker
     */
    @FunctionalInterface
    public interface Fetch<C> {
        List<Map.Entry<Long, String>> fetch(C client, long offset) throws Exception;
    }

    /** A workload within one run. All clients share it. */
    interface Driver<C> {
        void produce(C client, Recorder op) throws Exception;

        void consume(C client, Recorder op) throws Exception;

        void drain(C client, Recorder op) throws Exception;

        /** A sentence on how long the drain has waited. */
        String explainWait();

        /** The model and the promise, for the first line of the history. */
        Map<String, Object> header();

        /** What the checker needs beside the calls, as far as it is known now. */
        Map<String, Object> facts();
    }

    private final Function<Plan<C>, Driver<C>> driverOfPlan;

    private Workload(Function<Plan<C>, Driver<C>> driverOfPlan) {
        this.driverOfPlan = driverOfPlan;
    }

    /**
     * A queue that delivers a message until it is acknowledged. Now and then, a client is closed before it has
     * acknowledged its message.
     */
    public static <C> Workload<C> queue(
            Delivery delivery, Ordering ordering, Send<C> send, Receive<C, Message> receive) {
        Promise promise = promise(delivery, ordering);
        return new Workload<>(plan -> new QueueDriver<>(plan, promise, true, send, receive));
    }

    /**
     * A queue that removes a message when it delivers it. So each receive that ends without an answer excuses one
     * missing message.
     */
    public static <C> Workload<C> queueWithoutAcks(
            Delivery delivery, Ordering ordering, Send<C> send, Receive<C, String> receive) {
        Promise promise = promise(delivery, ordering);
        Receive<C, Message> take = client -> {
            String text = receive.receive(client);
            return text == null ? null : new Message(text, () -> {});
        };
        return new Workload<>(plan -> new QueueDriver<>(plan, promise, false, send, take));
    }

    /** A log that keeps all messages, each at an offset. Offsets are not negative, and they may have gaps. */
    public static <C> Workload<C> log(Delivery delivery, Ordering ordering, Append<C> append, Fetch<C> fetch) {
        Promise promise = promise(delivery, ordering);
        return new Workload<>(plan -> new LogDriver<>(plan, promise, append, fetch));
    }

    private static Promise promise(Delivery delivery, Ordering ordering) {
        return new Promise(Promise.Delivery.valueOf(delivery.name()), Promise.Ordering.valueOf(ordering.name()));
    }

    Driver<C> newDriver(Plan<C> plan) {
        if (!plan.model.isEmpty()
                || plan.specification != null
                || plan.initial != null
                || !plan.consistency.isEmpty()) {
            throw new IllegalStateException(
                    "a workload has its own judge; leave out model(...), initial(...) and consistency(...)");
        }
        return driverOfPlan.apply(plan);
    }
}
