package dev.binnacle.etcd.rpc;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the responses of unary calls that clients have not received yet. Thread-safe. */
public final class ResponseMemory {
    /** A smaller response takes about as much memory as its refusal. */
    private static final int COUNTED_BYTES_MIN = 1 << 10;

    /** Each connection has this much beyond the limit, so that clients that do not read cannot block the others. */
    private static final int CONNECTION_BYTES = 128 << 10;

    private final long sizeBytesMax;
    private final AtomicLong usedBytes = new AtomicLong();

    /** @param sizeBytesMax of all responses; a single one may be larger */
    public ResponseMemory(long sizeBytesMax) {
        this.sizeBytesMax = sizeBytesMax;
    }

    /** @param connectionBytes what the connection of the response has reserved */
    boolean tryReserve(int sizeBytes, AtomicLong connectionBytes) {
        if (sizeBytes < COUNTED_BYTES_MIN) {
            return true;
        }
        if (connectionBytes.get() + sizeBytes <= CONNECTION_BYTES) {
            usedBytes.addAndGet(sizeBytes);
        } else if (!fits(usedBytes.getAndUpdate(used -> fits(used, sizeBytes) ? used + sizeBytes : used), sizeBytes)) {
            return false;
        }
        connectionBytes.addAndGet(sizeBytes);
        return true;
    }

    /** The usual small responses of other calls do not keep the largest one out. */
    private boolean fits(long used, int sizeBytes) {
        return used <= sizeBytesMax / 8 || used + sizeBytes <= sizeBytesMax;
    }

    void release(int sizeBytes, AtomicLong connectionBytes) {
        if (sizeBytes >= COUNTED_BYTES_MIN) {
            usedBytes.addAndGet(-sizeBytes);
            connectionBytes.addAndGet(-sizeBytes);
        }
    }
}
