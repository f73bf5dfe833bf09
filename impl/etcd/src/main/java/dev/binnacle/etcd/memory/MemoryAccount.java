package dev.binnacle.etcd.memory;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/** The memory of all clients of one member, by {@link Share}. Thread-safe. */
public final class MemoryAccount {
    private final Map<Share, ClientMemory> shares = new EnumMap<>(Share.class);

    /** @param indexBytes what the index of the keys and the leases take now */
    public MemoryAccount(
            long heapBytes, LongSupplier indexBytes, ScheduledExecutorService timer, LongSupplier clockNs) {
        for (Share share : Share.values()) {
            LongSupplier sizeBytes = () -> share.sizeBytes(
                    heapBytes,
                    indexBytes.getAsLong()
                            + Share.borrowedBytes(heapBytes, of(Share.WATCHES).usedBytes()));
            shares.put(share, new ClientMemory(share, sizeBytes, Share.reserveBytes(heapBytes), timer, clockNs));
        }
    }

    public ClientMemory of(Share share) {
        return Objects.requireNonNull(shares.get(share));
    }

    /** Ends all waits for memory. */
    public void close() {
        shares.values().forEach(ClientMemory::close);
    }
}
