package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.StreamingCall;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The streams that have no watch, and whose clients can send no further request. etcd never ends such a stream, and
 * clients that are about to reset it do not expect its end. But others leave one behind with each watch, so the oldest
 * end when there are many, or when new streams need the memory. Thread-safe.
 */
final class UnusedStreams {
    static final int COUNT_MAX = 256;

    /** Of the memory for watches. */
    private static final int FRACTION = 64;

    private final ClientMemory memory;
    private final int countMax;
    private final Set<StreamingCall<?>> streams = new LinkedHashSet<>(); // the oldest first; guarded by this

    UnusedStreams(ClientMemory memory, int streamsPerConnectionMax) {
        this.memory = memory;
        this.countMax = Math.min(COUNT_MAX, streamsPerConnectionMax / 2);
    }

    /** Once for each stream, on its event loop. */
    synchronized void add(StreamingCall<?> stream) {
        if (!stream.isClosed()) {
            streams.add(stream);
            stream.onClose(() -> remove(stream));
            endOldest(Math.min(countMax, memory.sizeBytesMax() / FRACTION / OpenWatches.STREAM_BYTES));
        }
    }

    private synchronized void remove(StreamingCall<?> stream) {
        streams.remove(stream);
    }

    /** Makes room long before a stream would be refused, because other event loops end their streams later. */
    void beforeNewStream() {
        if (memory.usedBytes() > memory.sizeBytesMax() / 4 * 3) {
            endOldest(0);
        }
    }

    private synchronized void endOldest(long keptCount) {
        for (Iterator<StreamingCall<?>> oldest = streams.iterator(); streams.size() > keptCount; ) {
            StreamingCall<?> stream = oldest.next();
            oldest.remove();
            stream.closeAsync(Refusal.WATCH_STREAM_UNUSED.status());
        }
    }
}
