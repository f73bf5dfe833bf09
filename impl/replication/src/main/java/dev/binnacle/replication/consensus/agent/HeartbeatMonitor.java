package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Message;
import dev.binnacle.statemachine.metrics.MetricFactory;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports when this member, as the leader, sends nothing to a follower for more than two heartbeat intervals: the
 * member is overloaded, and the follower may start an election. Passes all messages on. Consensus thread only.
 */
final class HeartbeatMonitor implements Consumer<Message> {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatMonitor.class);
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<Message> next;
    private final long heartbeatMs;
    private final LongSupplier clockNs;
    private final CounterDataPoint failures;
    private final Map<Long, Long> lastSentNs = new HashMap<>();
    private long term;
    private long warnedNs;

    /** @param clockNs such as {@link System#nanoTime} */
    HeartbeatMonitor(MetricFactory factory, long heartbeatMs, LongSupplier clockNs, Consumer<Message> next) {
        this.next = next;
        this.heartbeatMs = heartbeatMs;
        this.clockNs = clockNs;
        this.warnedNs = clockNs.getAsLong() - WARNING_INTERVAL_NS;
        this.failures = factory.counter(
                "etcd_server_heartbeat_send_failures_total", "Heartbeats that this leader sent too late.");
    }

    @Override
    public void accept(Message message) {
        if (message instanceof Message.AppendRequest || message instanceof Message.SnapshotChunk) {
            record(message.header());
        }
        next.accept(message);
    }

    private void record(Message.Header header) {
        if (header.term() != term) {
            term = header.term();
            lastSentNs.clear();
        }
        long nowNs = clockNs.getAsLong();
        Long lastNs = lastSentNs.put(header.to(), nowNs);
        long exceededMs = lastNs == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNs - lastNs) - 2 * heartbeatMs;
        if (exceededMs > 0) {
            failures.inc();
        }
        if (exceededMs > 0 && nowNs - warnedNs >= WARNING_INTERVAL_NS) {
            warnedNs = nowNs;
            LOG.atWarn()
                    .addKeyValue("to", Long.toHexString(header.to()))
                    .addKeyValue("heartbeat-interval", heartbeatMs + "ms")
                    .addKeyValue("expected-duration", 2 * heartbeatMs + "ms")
                    .addKeyValue("exceeded-duration", exceededMs + "ms")
                    .log("leader failed to send out heartbeat on time; took too long, leader is overloaded; heartbeats"
                            + " wait for no disk, so look for pauses and a busy processor");
        }
    }
}
