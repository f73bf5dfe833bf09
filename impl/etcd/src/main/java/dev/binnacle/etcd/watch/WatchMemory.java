package dev.binnacle.etcd.watch;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the memory of responses that watch clients have not received yet, for each stream and for all together.
 *
 * <p>A stream at its limit gets no more responses; it reads the history again later. If all streams together are at
 * their limit and others wait, those end whose clients do not read. Such a client can watch again from its next
 * revision.
 */
public final class WatchMemory {
    /** For one stream. A larger response is accepted if it is the only one. */
    static final long STREAM_BYTES_MAX = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(WatchMemory.class);

    private static final Comparator<StreamMemory> IN_ORDER_OF_OPENING =
            Comparator.comparingLong(stream -> stream.number);

    private final long bytesMax;
    private final Executor nextSweep;
    private final AtomicLong heldBytes = new AtomicLong();
    private final AtomicLong progressCount = new AtomicLong();
    private final Set<StreamMemory> streams = new ConcurrentSkipListSet<>(IN_ORDER_OF_OPENING);
    private final Set<StreamMemory> waiting = new ConcurrentSkipListSet<>(IN_ORDER_OF_OPENING);
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();

    /**
     * @param bytesMax for all streams together
     * @param nextSweep runs a task after the time that a client has at least to read a response
     */
    public WatchMemory(long bytesMax, Executor nextSweep) {
        this.bytesMax = bytesMax;
        this.nextSweep = nextSweep;
    }

    /**
     * @param onSpace runs on any thread when a stream that was refused memory can try again
     * @param endStream runs on any thread if the client does not read and others need the memory
     */
    StreamMemory open(Runnable onSpace, Runnable endStream) {
        StreamMemory stream = new StreamMemory(onSpace, endStream);
        streams.add(stream);
        return stream;
    }

    long heldBytes() {
        return heldBytes.get();
    }

    private boolean tryHold(long bytes) {
        long held;
        do {
            held = heldBytes.get();
            if (held > 0 && held + bytes > bytesMax) {
                return false;
            }
        } while (!heldBytes.compareAndSet(held, held + bytes));
        return true;
    }

    private void release(long bytes) {
        if (heldBytes.addAndGet(-bytes) <= bytesMax / 2 && !waiting.isEmpty()) {
            wakeWaiting();
        }
    }

    private void await(StreamMemory stream) {
        waiting.add(stream);
        if (isSweepScheduled.compareAndSet(false, true)) {
            nextSweep.execute(this::sweep);
        }
    }

    /** Streams that are still refused memory schedule the next sweep. */
    private void sweep() {
        isSweepScheduled.set(false);
        waiting.removeIf(stream -> stream.isStalled); // they try again when their clients read
        if (!waiting.isEmpty()) {
            endStalled();
            wakeWaiting();
        }
    }

    /**
     * Ends streams without progress since the last sweep until half of the memory is free, the longest waiting first.
     */
    private void endStalled() {
        List<StreamMemory> stalled = streams.stream()
                .filter(stream -> stream.isStalled && stream.lastProgress == stream.progressAtSweep)
                .sorted(Comparator.comparingLong(stream -> stream.lastProgress))
                .toList();
        long expectedBytes = heldBytes.get();
        int endedCount = 0;
        for (StreamMemory stream : stalled) {
            if (expectedBytes <= bytesMax / 2) {
                break;
            }
            expectedBytes -= stream.bytes.get();
            stream.endStream.run();
            endedCount++;
        }
        if (endedCount > 0) {
            LOG.warn(
                    "ended {} watch streams whose clients do not read: the memory for watch responses, {} bytes, is"
                            + " full; the clients can watch again from their next revision",
                    endedCount,
                    bytesMax);
        }
        streams.forEach(stream -> stream.progressAtSweep = stream.lastProgress);
    }

    private void wakeWaiting() {
        for (StreamMemory stream : List.copyOf(waiting)) {
            if (waiting.remove(stream)) {
                stream.onSpace.run();
            }
        }
    }

    /** The memory of one stream. The store's thread reserves it; the event loop of the connection releases it. */
    final class StreamMemory {
        private final Runnable onSpace;
        private final Runnable endStream;
        private final AtomicLong bytes = new AtomicLong();
        private final long number = progressCount.incrementAndGet();
        private volatile long lastProgress = number;
        private volatile boolean isStalled;
        private volatile boolean isClosed;
        private volatile long progressAtSweep;

        StreamMemory(Runnable onSpace, Runnable endStream) {
            this.onSpace = onSpace;
            this.endStream = endStream;
        }

        /** Returns false if there is no memory for a response of this size. */
        boolean reserve(long responseBytes) {
            long held = bytes.get();
            if (held > 0 && held + responseBytes > STREAM_BYTES_MAX) {
                return false;
            }
            if (!tryHold(responseBytes)) {
                await(this);
                return false;
            }
            bytes.addAndGet(responseBytes);
            if (isClosed) {
                releaseAll(); // closed in the meantime
            }
            return true;
        }

        /** Whether a response of usual size fits. */
        boolean hasRoom() {
            return bytes.get() <= STREAM_BYTES_MAX / 2;
        }

        /** The client has received responses of this size. */
        void release(long responseBytes) {
            bytes.addAndGet(-responseBytes);
            lastProgress = progressCount.incrementAndGet();
            WatchMemory.this.release(responseBytes);
        }

        /** Whether the client must read before it can receive more. */
        void setStalled(boolean isStalled) {
            this.isStalled = isStalled;
        }

        void close() {
            isClosed = true;
            streams.remove(this);
            waiting.remove(this);
            releaseAll();
        }

        private void releaseAll() {
            WatchMemory.this.release(bytes.getAndSet(0));
        }
    }
}
