package dev.binnacle.etcd.rpc;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the large responses of unary calls that clients have not received yet. Thread-safe. */
public final class ResponseMemory {
    /** Smaller responses are not counted, so that clients that do not read cannot block them. */
    static final int COUNTED_BYTES_MIN = 64 << 10;

    private final long sizeBytesMax;
    private final AtomicLong usedBytes = new AtomicLong();

    /** @param sizeBytesMax of all responses; a single one may be larger */
    public ResponseMemory(long sizeBytesMax) {
        this.sizeBytesMax = sizeBytesMax;
    }

    boolean tryReserve(int sizeBytes) {
        return sizeBytes < COUNTED_BYTES_MIN
                || fits(usedBytes.getAndUpdate(used -> fits(used, sizeBytes) ? used + sizeBytes : used), sizeBytes);
    }

    private boolean fits(long used, int sizeBytes) {
        return used == 0 || used + sizeBytes <= sizeBytesMax;
    }

    void release(int sizeBytes) {
        if (sizeBytes >= COUNTED_BYTES_MIN) {
            usedBytes.addAndGet(-sizeBytes);
        }
    }
}
