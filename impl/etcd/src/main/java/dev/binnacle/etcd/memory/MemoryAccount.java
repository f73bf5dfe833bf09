package dev.binnacle.etcd.memory;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The memory of all clients of one member, by {@link Share}. Thread-safe.
 *
 * <p>A call waits for the shares in this order: requests, calls, responses, and then writes or parts. It never waits
 * while it holds a later one, so the waits have no cycle.
 */
public final class MemoryAccount {
    private static final Share[] YIELDING =
            Stream.of(Share.values()).filter(Share::yieldsToIndex).toArray(Share[]::new);

    private final Map<Share, ClientMemory> shares = new EnumMap<>(Share.class);
    private final long heapBytes;
    private final LongSupplier indexBytes;
    private final WideWindows wideWindows;

    /** @param indexBytes what the index of the keys and the leases take now */
    public MemoryAccount(
            long heapBytes, LongSupplier indexBytes, ScheduledExecutorService timer, LongSupplier clockNs) {
        this.heapBytes = heapBytes;
        this.indexBytes = indexBytes;
        for (Share share : Share.values()) {
            LongSupplier sizeBytes = () -> share.sizeBytes(
                    heapBytes, lastingBytes() + (share == Share.WAITING ? yieldingBytes() : usedBytes(Share.WAITING)));
            shares.put(
                    share,
                    new ClientMemory(
                            share, sizeBytes, share.reserveBytes(heapBytes), this::spareBytes, timer, clockNs));
        }
        this.wideWindows = new WideWindows(heapBytes, of(Share.REQUESTS), clockNs);
    }

    public ClientMemory of(Share share) {
        return Objects.requireNonNull(shares.get(share));
    }

    public WideWindows wideWindows() {
        return wideWindows;
    }

    private long usedBytes(Share share) {
        return of(share).usedBytes();
    }

    private long lastingBytes() {
        return indexBytes.getAsLong() + Share.borrowedBytes(heapBytes, usedBytes(Share.WATCHES));
    }

    private long yieldingBytes() {
        long sumBytes = 0;
        for (Share share : YIELDING) {
            sumBytes += usedBytes(share);
        }
        return sumBytes;
    }

    private long spareBytes() {
        return Share.spareBytes(heapBytes, lastingBytes() + yieldingBytes() + usedBytes(Share.WAITING));
    }

    /** Ends all waits for memory. */
    public void close() {
        shares.values().forEach(ClientMemory::close);
    }
}
