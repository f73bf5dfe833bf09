package dev.binnacle.harness;

import dev.binnacle.checker.broker.Brokers;
import dev.binnacle.checker.broker.Promise;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The clients of a queue. It remembers the messages only to tell the drain how long to wait. */
final class QueueDriver<C> implements Workload.Driver<C> {
    /** Up to so many waiting messages, the senders are quicker than the consumers. So a fault hits stored messages. */
    private static final int BACKLOG = 200;

    /** Of so many messages, one is left without an acknowledgement. */
    private static final int DELIVERIES_PER_DESERTION = 50;

    private final Plan<C> plan;
    private final Promise promise;
    private final boolean hasAcks;
    private final Workload.Send<C> send;
    private final Workload.Receive<C, Message> receive;
    private final Drain drain;
    private final FutileCalls futileReceives = new FutileCalls();
    private final AtomicLong deliveryCount = new AtomicLong();

    // Guarded by this.
    private final Set<String> awaited = new HashSet<>();
    private final Set<String> consumed = new HashSet<>();
    private String lastSent = "";
    private String lastDeserted = "";
    private long desertionNs;
    private Duration redeliveryTime = Duration.ZERO; // of the last deserted message, once it has come again

    QueueDriver(
            Plan<C> plan,
            Promise promise,
            boolean hasAcks,
            Workload.Send<C> send,
            Workload.Receive<C, Message> receive) {
        this.plan = plan;
        this.promise = promise;
        this.hasAcks = hasAcks;
        this.send = send;
        this.receive = receive;
        this.drain = new Drain(plan.recoveryTimeout);
    }

    @Override
    public void produce(C client, Recorder op) throws Exception {
        for (int left = hasBacklog() ? 1 : 2; left > 0; left--) {
            String message = Long.toString(op.unique());
            op.write(Brokers.SEND, message, _ -> send.send(client, message));
            noteSent(message);
        }
    }

    @Override
    public void consume(C client, Recorder op) throws Exception {
        Optional<Message> message = receive(client, op);
        if (message.isEmpty()) {
            return;
        }
        if (hasAcks && deliveryCount.getAndIncrement() % DELIVERIES_PER_DESERTION == 0) {
            noteDeserted(message.get().text());
            op.reconnect();
        } else {
            finish(message.get(), op);
        }
    }

    @Override
    public void drain(C client, Recorder op) throws Exception {
        drain.run(
                op,
                () -> {
                    Optional<Message> message = receive(client, op);
                    if (message.isEmpty()) {
                        return Drain.Yield.NOTHING;
                    }
                    return finish(message.get(), op) ? Drain.Yield.AWAITED : Drain.Yield.OTHERS;
                },
                this::waitForMore);
    }

    private Optional<Message> receive(C client, Recorder op) throws Exception {
        AtomicReference<@Nullable Message> received = new AtomicReference<>();
        futileReceives.watch(
                op,
                () -> op.read(Brokers.RECEIVE, () -> {
                    Message message = receive.receive(client);
                    received.set(message);
                    return Optional.ofNullable(message).map(each -> String.valueOf(each.text()));
                }));
        return Optional.ofNullable(received.get());
    }

    /** Returns whether the message was awaited. */
    private boolean finish(Message message, Recorder op) throws Exception {
        String text = String.valueOf(message.text());
        boolean wasAwaited = noteConsumed(text);
        try {
            if (hasAcks) {
                op.write(Brokers.ACK, text, _ -> message.acknowledgement().send());
            }
        } catch (Exception e) {
            if (op.hadNoEffect(e)) {
                noteDeserted(text);
            }
            throw e;
        }
        return wasAwaited;
    }

    private synchronized boolean hasBacklog() {
        return awaited.size() >= BACKLOG;
    }

    private synchronized void noteSent(String message) {
        lastSent = message;
        if (!consumed.contains(message)) {
            awaited.add(message);
        }
    }

    private synchronized void noteDeserted(String message) {
        awaited.add(message);
        lastDeserted = message;
        desertionNs = System.nanoTime();
    }

    private synchronized boolean noteConsumed(String message) {
        consumed.add(message);
        boolean wasAwaited = awaited.remove(message);
        if (wasAwaited && message.equals(lastDeserted)) {
            redeliveryTime = Duration.ofNanos(System.nanoTime() - desertionNs);
        }
        return wasAwaited;
    }

    /** The last messages to be sent and deserted are probes: until they have come, others may be on their way too. */
    private synchronized Duration waitForMore() {
        if (awaited.isEmpty()) {
            return drain.waitIfComplete();
        }
        return promise.forbidsLoss() && (awaited.contains(lastSent) || awaited.contains(lastDeserted))
                ? drain.longestWait()
                : drain.waitIfMissing(redeliveryTime);
    }

    @Override
    public String explainWait() {
        return drain.explainWait();
    }

    @Override
    public Map<String, Object> header() {
        return Map.of("model", Brokers.QUEUE, "consistency", promise.name());
    }

    @Override
    public Map<String, Object> facts() {
        return Map.of(
                Brokers.ACKS,
                hasAcks,
                Brokers.NODES,
                plan.nodes.count(),
                Brokers.FUTILE_RECEIVES,
                futileReceives.count());
    }
}
