package dev.binnacle.node.apply;

import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts the operations on keys and leases. Only reads arrive on other threads than that of the store. */
public final class StoreMetrics implements StoreObserver {
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);
    private static final RangeQuery COUNT = new RangeQuery(
            KeyRange.all(),
            0,
            0,
            RangeQuery.Sort.BY_KEY,
            RangeQuery.RevisionBounds.NONE,
            RangeQuery.Projection.COUNT_ONLY);

    private final LongAdder ranges = new LongAdder();
    private final LongAdder puts = new LongAdder();
    private final LongAdder putBytes = new LongAdder();
    private final LongAdder deletes = new LongAdder();
    private final LongAdder txns = new LongAdder();
    private final LongAdder grantedLeases = new LongAdder();
    private final LongAdder revokedLeases = new LongAdder();
    private final LongAdder slowReads = new LongAdder();
    private final LongAdder failedReads = new LongAdder();
    private final DistributionDataPoint leaseTtls;
    private volatile int slowWatcherCount;

    public StoreMetrics(MetricFactory factory, StoreAgent store) {
        factory.counter("etcd_mvcc_range_total", "Ranges read by this member.", ranges::sum);
        factory.counter("etcd_mvcc_put_total", "Puts seen by this member.", puts::sum);
        factory.counter("etcd_mvcc_delete_total", "Deletes seen by this member.", deletes::sum);
        factory.counter("etcd_mvcc_txn_total", "Transactions with several operations.", txns::sum);
        factory.gauge("etcd_debugging_mvcc_total_put_size_in_bytes", "Bytes of put keys and values.", putBytes::sum);
        factory.gauge("etcd_debugging_mvcc_slow_watcher_total", "Watchers that lag behind.", () -> slowWatcherCount);
        factory.counter("etcd_debugging_lease_granted_total", "Granted leases.", grantedLeases::sum);
        factory.counter("etcd_debugging_lease_revoked_total", "Revoked leases.", revokedLeases::sum);
        factory.counter(
                "etcd_server_slow_read_indexes_total",
                "Linearizable reads without a read index in time.",
                slowReads::sum);
        factory.counter(
                "etcd_server_read_indexes_failed_total",
                "Linearizable reads whose read index failed.",
                failedReads::sum);
        leaseTtls = factory.histogram("etcd_debugging_lease_ttl_total", "Seconds that leases last.", 1, 24);
        DistributionDataPoint commits = factory.histogram(
                "etcd_disk_backend_commit_duration_seconds", "Time to write a group of changes durably.", 0.001, 14);
        store.backend().observeCommits(durationNs -> commits.observe(durationNs / 1e9));
        factory.gauge(
                "etcd_mvcc_db_open_read_transactions",
                "Open read transactions of the database.",
                () -> store.backend().openReadCount());
        factory.gauge("etcd_debugging_mvcc_keys_total", "Keys in the store.", () -> keyCount(store.view()));
        store.timers()
                .nowAndEvery(
                        SAMPLE_INTERVAL, () -> slowWatcherCount = store.hub().slowWatcherCount());
        store.addObserver(this);
    }

    public static long keyCount(View view) {
        return view.range(COUNT).result() instanceof Result.Range range ? range.count() : 0;
    }

    /** The ranges, puts and deletes so far. Any thread. */
    public long operationCount() {
        return ranges.sum() + puts.sum() + deletes.sum();
    }

    /** Counts a linearizable read that has failed. Any thread. */
    public void countReadIndex(@Nullable RequestFailure failure) {
        if (failure != null) {
            (failure == RequestFailure.TIMEOUT ? slowReads : failedReads).increment();
        }
    }

    /** Counts the ranges of one read request. Any thread. */
    public void countRanges(int count) {
        ranges.add(count);
        if (count > 1) {
            txns.increment();
        }
    }

    @Override
    public void applied(Command command, StoreResponse response) {
        Result result = response.result();
        if (result instanceof Result.Refused) {
            return;
        }
        if (command instanceof TxnOp operation) {
            if (count(operation, result) > 1) {
                txns.increment();
            }
        } else if (result instanceof Result.LeaseGrant lease) {
            grantedLeases.increment();
            leaseTtls.observe((double) lease.ttlSeconds());
        } else if (command instanceof Command.LeaseRevoke) {
            revokedLeases.increment();
        }
    }

    /** Returns the number of operations, without transactions. */
    private int count(TxnOp operation, Result result) {
        switch (operation) {
            case TxnOp.Txn txn
            when result instanceof Result.Txn executed -> {
                List<TxnOp> branch = executed.succeeded() ? txn.success() : txn.failure();
                int count = 0;
                for (int i = 0; i < branch.size(); i++) {
                    count += count(branch.get(i), executed.responses().get(i).result());
                }
                return count;
            }
            case TxnOp.Put put -> {
                puts.increment();
                putBytes.add(put.key().length + put.value().length);
            }
            case TxnOp.DeleteRange _ -> deletes.increment();
            case RangeQuery _ -> ranges.increment();
            case TxnOp.Txn _ -> {}
        }
        return 1;
    }
}
