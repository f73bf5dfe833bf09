package dev.binnacle.etcd.service;

import dev.binnacle.etcd.rpc.EtcdErrors;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads whose response has found no memory. Such a read discards its result, and is repeated once memory is reserved
 * for it. Older reads get memory first, but a read that fits never waits behind a larger one. Thread-safe.
 */
public final class WaitingReads {
    private static final int COUNT_MAX = 2_000;
    private static final long RETRY_INTERVAL_MS = 10;
    private static final long WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(60);

    /** If no waiting read gets memory for this long, the clients that hold it have probably stopped reading. */
    private static final long STALL_NS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final ServiceEnvironment environment;

    // guarded by this
    private final List<Waiting> waiting = new ArrayList<>();
    private long lastServedNs;
    private boolean isClosed;

    /** The steps of a read. Each must be short, and may be called on any thread. */
    public record Read(
            BooleanSupplier isCancelled, BooleanSupplier tryReserve, Runnable repeat, Consumer<Status> refuse) {}

    private record Waiting(Read read, long sinceNs) {}

    WaitingReads(ServiceEnvironment environment) {
        this.environment = environment;
        this.lastServedNs = environment.clockNs().getAsLong();
    }

    synchronized void add(Read read) {
        if (isClosed || waiting.size() == COUNT_MAX) {
            read.refuse.accept(isClosed ? EtcdErrors.STOPPED : EtcdErrors.RESPONSE_MEMORY_FULL);
            return;
        }
        if (waiting.isEmpty()) {
            scheduleRetry();
        }
        waiting.add(new Waiting(read, environment.clockNs().getAsLong()));
    }

    private void scheduleRetry() {
        var unused = environment.timer().schedule(this::retry, RETRY_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private synchronized void retry() {
        long nowNs = environment.clockNs().getAsLong();
        List<Runnable> outcomes = new ArrayList<>();
        waiting.removeIf(next -> next.read.isCancelled.getAsBoolean() || tryEnd(next, nowNs, outcomes));
        if (!waiting.isEmpty()) {
            scheduleRetry();
        }
        outcomes.forEach(Runnable::run);
    }

    private boolean tryEnd(Waiting next, long nowNs, List<Runnable> outcomes) {
        if (next.read.tryReserve.getAsBoolean()) {
            lastServedNs = nowNs;
            outcomes.add(next.read.repeat);
            return true;
        }
        long waitedNs = nowNs - next.sinceNs;
        boolean isOverdue = waitedNs >= WAIT_NS_MAX || Math.min(waitedNs, nowNs - lastServedNs) >= STALL_NS_MAX;
        if (isOverdue) {
            outcomes.add(() -> next.read.refuse.accept(EtcdErrors.RESPONSE_MEMORY_FULL));
        }
        return isOverdue;
    }

    synchronized void close() {
        isClosed = true;
        waiting.forEach(next -> next.read.refuse.accept(EtcdErrors.STOPPED));
        waiting.clear();
    }
}
