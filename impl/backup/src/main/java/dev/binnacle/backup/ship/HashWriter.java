package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.IoFutures;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Writes the hashes with which a verification compares: after each base, when the store comes to rest, and now and then
 * while it is busy. Only the thread of the {@link Shipper} calls it.
 */
final class HashWriter {
    /** Hashes read a megabyte of the store a second, on average. */
    private static final long HASHED_BYTES_PER_MS = 1_000;

    private static final long INTERVAL_MS_MIN = 3_000;
    private static final long BUSY_INTERVAL_MS = 300_000;

    /** A store that often comes to rest gets a hash a minute on average, and this many in a row. */
    private static final long BURST_COUNT = 20;

    private static final long AVERAGE_INTERVAL_MS = 60_000;

    private final ShippingContext context;
    private final ChangeChain chain;
    private final Executor executor;
    private @Nullable CompletableFuture<Optional<StateHash>> hashing;
    private long hashedIndex = -1;
    private long nextMs;
    private long nextBusyMs;
    private long burstEndMs;

    HashWriter(ShippingContext context, ChangeChain chain, Executor executor) {
        this.context = context;
        this.chain = chain;
        this.executor = executor;
        this.burstEndMs = context.nowMs();
        onBase();
    }

    void onBase() {
        hashedIndex = -1;
        nextMs = context.nowMs();
        nextBusyMs = nextMs;
    }

    boolean isBusy() {
        return hashing != null && !hashing.isDone();
    }

    /** @param isAtRest whether the store has not changed since the round before */
    void beginIfDue(Point newest, boolean isAtRest) {
        long nowMs = context.nowMs();
        boolean isAllowed = nowMs >= nextBusyMs || (isAtRest && burstEndMs - nowMs < BURST_COUNT * AVERAGE_INTERVAL_MS);
        if (hashing == null && newest.index() > hashedIndex && nowMs >= nextMs && isAllowed) {
            nextMs = nowMs + Math.max(INTERVAL_MS_MIN, context.source().sizeBytes() / HASHED_BYTES_PER_MS);
            nextBusyMs = nowMs + (context.target().isBilled() ? BUSY_INTERVAL_MS : AVERAGE_INTERVAL_MS);
            burstEndMs = Math.max(burstEndMs, nowMs) + AVERAGE_INTERVAL_MS;
            hashing = IoFutures.start(context.source()::hash, executor);
        }
    }

    /**
     * A hash comes after the changes through its point, so that it shows when the last of them are missing.
     *
     * @return whether one was written
     */
    boolean writeIfReady(BackupFile.@Nullable Base base) throws IOException {
        CompletableFuture<Optional<StateHash>> finished = hashing;
        if (finished == null || !finished.isDone()) {
            return false;
        }
        hashing = null;
        long plannedMs = nextBusyMs;
        nextBusyMs = nextMs; // unless it succeeds
        StateHash hash = IoFutures.await(finished).orElse(null);
        BackupFile.Changes head = chain.head();
        if (hash == null
                || head == null
                || base == null
                || hash.point().index() < base.point().index()) {
            return false;
        }
        hashing = finished;
        nextBusyMs = plannedMs;
        if (hash.point().index() > head.point().index()) {
            return false;
        }
        chain.folder().writeHash(hash, base.point().index(), context.random());
        hashedIndex = hash.point().index();
        hashing = null;
        return true;
    }
}
