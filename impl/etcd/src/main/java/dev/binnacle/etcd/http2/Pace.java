package dev.binnacle.etcd.http2;

import dev.binnacle.etcd.memory.ClientMemory;
import io.netty.util.concurrent.Ticker;

/**
 * Whether one direction of a connection moves. A stream that only waits for its turn there has no stalled client,
 * however many streams are before it. Owned by the event loop.
 */
final class Pace {
    /** A client must pass so much within the time of a stall, as it must with a single large response. */
    static final int STRIDE_BYTES = 256 << 10;

    private final Ticker clock;
    private long strideEndNs;
    private int restBytes = STRIDE_BYTES;

    Pace(Ticker clock) {
        this.clock = clock;
        this.strideEndNs = clock.nanoTime() - ClientMemory.STALL.toNanos();
    }

    /** Returns a time shortly before now if the connection moves, without reading the clock for each frame. */
    long add(int sizeBytes) {
        restBytes -= sizeBytes;
        if (restBytes <= 0) {
            restBytes = STRIDE_BYTES;
            strideEndNs = clock.nanoTime();
        }
        return strideEndNs;
    }

    boolean isMoving() {
        return isRecent(strideEndNs);
    }

    boolean isRecent(long timeNs) {
        return clock.nanoTime() - timeNs < ClientMemory.STALL.toNanos();
    }
}
