package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps python-etcd3 from spinning, which opens a new watch stream without a pause whenever its last one has ended.
 * Once a watch stream of a connection has ended without a request, each further one starts only with its first request,
 * or after a second. So no refusal can come earlier, whatever its cause, and no request waits. Owned by the event loop.
 */
final class EmptyStreamDelay {
    static final long DELAY_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(EmptyStreamDelay.class);

    private final EventExecutor eventLoop;
    private final ClientMemory memory;
    private final Reservation reservation;
    private final Set<Integer> withoutRequest = new HashSet<>();
    private final IntObjectMap<DelayedStart> delayed = new IntObjectHashMap<>(1);
    private boolean hasEmptyStreamEnded;

    private record DelayedStart(Runnable start, int sizeBytes, Future<?> timer) {}

    /** @param memory counts the delayed streams; while it is scarce, no further one is delayed */
    EmptyStreamDelay(EventExecutor eventLoop, ClientMemory memory, ClientConnection connection) {
        this.eventLoop = eventLoop;
        this.memory = memory;
        this.reservation = memory.newReservation(connection);
    }

    /** Runs {@code start} now or later, unless the stream closes before. */
    void onWatchStream(int streamId, int sizeBytes, Runnable start) {
        withoutRequest.add(streamId);
        if (!hasEmptyStreamEnded || memory.isScarce() || !reservation.tryAdd(sizeBytes)) {
            start.run();
            return;
        }
        LOG.debug("a watch stream waits for its first request, because an earlier one has ended without any");
        Future<?> timer = eventLoop.schedule(() -> endDelay(streamId).run(), DELAY_MS, TimeUnit.MILLISECONDS);
        delayed.put(streamId, new DelayedStart(start, sizeBytes, timer));
    }

    /** Before each further frame of any stream. */
    void onFrame(int streamId, boolean hasData) {
        if (hasData) {
            withoutRequest.remove(streamId);
        }
        endDelay(streamId).run();
    }

    void onClosed(int streamId) {
        hasEmptyStreamEnded |= withoutRequest.remove(streamId);
        var _ = endDelay(streamId);
    }

    private Runnable endDelay(int streamId) {
        DelayedStart waiting = delayed.remove(streamId);
        if (waiting == null) {
            return () -> {};
        }
        waiting.timer.cancel(false);
        reservation.release(waiting.sizeBytes);
        return waiting.start;
    }
}
