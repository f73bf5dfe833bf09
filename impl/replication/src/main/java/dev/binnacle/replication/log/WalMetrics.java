package dev.binnacle.replication.log;

import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.statemachine.metrics.MetricFactory;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/** Metrics of the write-ahead log, under etcd's names where etcd has them. */
public final class WalMetrics {
    private static final double NS_PER_SECOND = 1e9;
    private static final long NOT_WAITING = Long.MIN_VALUE;
    private static final long RECENT_NS = Duration.ofMinutes(1).toNanos();

    /** The last entry of the log. */
    public record LogEnd(long term, long index) {}

    private final Clock clock;
    private final LongAdder writtenBytes = new LongAdder();
    private final LongAdder referencedCount = new LongAdder();
    private final Histogram syncDuration;
    private final Histogram appendDuration;

    // written by the log's thread, read by any
    private volatile long waitingSinceNs = NOT_WAITING;
    private volatile long medianSyncNs;
    private volatile long lastSyncEndNs;
    private volatile LogEnd syncedEnd = new LogEnd(0, 0);

    // owned by the log's thread
    private final long[] lastSyncsNs = new long[3];
    private int syncSlot;
    private long appendedTerm;
    private long appendedIndex;

    public WalMetrics(PrometheusRegistry registry, Clock clock) {
        this.clock = clock;
        MetricFactory factory = new MetricFactory(registry);
        syncDuration = factory.histogram(
                "etcd_disk_wal_fsync_duration_seconds",
                "How long the write-ahead log took to become durable.",
                0.001,
                14);
        appendDuration = factory.histogram(
                "etcd_disk_wal_write_duration_seconds", "How long it took to write to the write-ahead log.", 0.001, 14);
        factory.gauge("etcd_disk_wal_write_bytes_total", "Bytes written to the write-ahead log.", writtenBytes::sum);
        factory.counter(
                "binnacle_wal_writes_by_reference_total",
                "Writes to the log that did not fit into its ring buffer.",
                referencedCount::sum);
    }

    /** The start of a call to the disk. */
    long begin() {
        long nowNs = clock.nowNs();
        waitingSinceNs = nowNs;
        return nowNs;
    }

    void recordAppend(long startNs) {
        waitingSinceNs = NOT_WAITING;
        appendDuration.observe((clock.nowNs() - startNs) / NS_PER_SECOND);
    }

    void recordWrite(long sizeBytes) {
        writtenBytes.add(sizeBytes);
    }

    void recordHandOff(boolean isInRing) {
        if (!isInRing) {
            referencedCount.increment();
        }
    }

    void recordSync(long startNs) {
        long endNs = clock.nowNs();
        waitingSinceNs = NOT_WAITING;
        syncDuration.observe((endNs - startNs) / NS_PER_SECOND);
        lastSyncsNs[syncSlot] = endNs - startNs;
        syncSlot = (syncSlot + 1) % lastSyncsNs.length;
        long lowNs = Math.min(lastSyncsNs[0], lastSyncsNs[1]);
        long highNs = Math.max(lastSyncsNs[0], lastSyncsNs[1]);
        medianSyncNs = Math.max(lowNs, Math.min(highNs, lastSyncsNs[2]));
        lastSyncEndNs = endNs;
    }

    void recordAppended(long term, long index) {
        appendedTerm = term;
        appendedIndex = index;
    }

    /** Everything that was appended is durable. */
    void recordDurable() {
        if (syncedEnd.index != appendedIndex || syncedEnd.term != appendedTerm) {
            syncedEnd = new LogEnd(appendedTerm, appendedIndex);
        }
    }

    /** The log was opened or replaced. On the log's thread, or before that starts. */
    public void resetEnd(long term, long index) {
        recordAppended(term, index);
        recordDurable();
    }

    /** The last entry that the disk has confirmed. Any thread. */
    public LogEnd syncedEnd() {
        return syncedEnd;
    }

    /** For how long the running write or sync has been waiting for the disk; 0 if there is none. Any thread. */
    public long waitNs() {
        long sinceNs = waitingSinceNs;
        return sinceNs == NOT_WAITING ? 0 : clock.nowNs() - sinceNs;
    }

    /** The median of the last three syncs; 0 after a minute without one. Any thread. */
    public long recentSyncNs() {
        return clock.nowNs() - lastSyncEndNs < RECENT_NS ? medianSyncNs : 0;
    }
}
