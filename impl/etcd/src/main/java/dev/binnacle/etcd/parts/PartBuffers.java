package dev.binnacle.etcd.parts;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;

/** The buffers of parts, outside the heap. Thread-safe. */
final class PartBuffers {
    /** Netty's usual allocator takes each larger buffer from the system, and fills it with zeros. */
    private static final int USUAL_BYTES_MAX = 1 << 20;

    /** One arena of chunks with 2^9 pages of 8 KiB, and no caches. It keeps at most one unused chunk. */
    private static final ByteBufAllocator FOR_LARGE_VALUES =
            new PooledByteBufAllocator(true, 0, 1, 8 << 10, 9, 0, 0, false);

    private PartBuffers() {}

    static ByteBuf allocate(int sizeBytes) {
        return (sizeBytes <= USUAL_BYTES_MAX ? ByteBufAllocator.DEFAULT : FOR_LARGE_VALUES).directBuffer(sizeBytes);
    }
}
