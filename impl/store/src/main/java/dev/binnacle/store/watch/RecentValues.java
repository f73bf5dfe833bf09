package dev.binnacle.store.watch;

import dev.binnacle.store.Event;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.mvcc.View;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Values that watchers will need as previous values if their keys change again soon. They are kept outside the heap,
 * where the collector does not copy them, in chunks that are filled in the order of the revisions.
 *
 * <p>Only the values of new keys, and of keys that change often, are kept. In a large store most keys change too rarely
 * for that to pay.
 *
 * <p>The oldest chunk is used again when all its values were taken, when it is old, or when the limit is reached. So
 * the memory follows the highest rate of writes. Only the applying thread uses this class.
 */
final class RecentValues {
    /** Kubernetes renews the leases of its nodes every 10 s. */
    static final long AGE_NS_MAX = 15_000_000_000L;

    static final int CHUNK_COUNT_MAX = 64;

    private static final long MARK_INTERVAL_NS = 1_000_000_000L;

    /** A slot has the revision (8), the lease (8), and the offset (4) and the size (4) of the value. */
    private static final int SLOT_BYTES = 24;

    private static final int LEASE_OFFSET = 8;
    private static final int DATA_OFFSET = 16;
    private static final int SIZE_OFFSET = 20;

    private final int chunkCountMax = FixedSizes.choose(CHUNK_COUNT_MAX, 2);
    private final int chunkBytes;
    private final LongSupplier nowNs;
    private final List<ValueChunk> chunks = new ArrayList<>(); // from the oldest; none is empty

    /** The first revision of about each of the last seconds, from the oldest. */
    private final Deque<TimedRevision> marks = new ArrayDeque<>();

    private record TimedRevision(long revision, long atNs) {}

    RecentValues(long sizeBytesMax, LongSupplier nowNs) {
        this.chunkBytes = Math.toIntExact(sizeBytesMax / chunkCountMax);
        this.nowNs = nowNs;
    }

    /** The state of the key before the event; null if the key did not exist or that revision is compacted. */
    @Nullable
    MvccKeyValue previousOf(Event event, View view) {
        MvccKeyValue indexed = indexedPrevious(event, view);
        MvccKeyValue recent = indexed == null ? null : take(indexed);
        return indexed == null || recent != null ? recent : readPrevious(event, view);
    }

    /** The same if it is kept here, and otherwise null. */
    @Nullable
    MvccKeyValue takePreviousOf(Event event, View view) {
        MvccKeyValue indexed = chunks.isEmpty() ? null : indexedPrevious(event, view);
        return indexed == null ? null : take(indexed);
    }

    /** The same without value and lease. */
    static @Nullable MvccKeyValue indexedPrevious(Event event, View view) {
        return event.isCreate()
                ? null
                : view.indexedAt(event.kv().key(), event.kv().modRevision() - 1);
    }

    private static @Nullable MvccKeyValue readPrevious(Event event, View view) {
        RangeQuery query = new RangeQuery(
                KeyRange.single(event.kv().key()),
                event.kv().modRevision() - 1,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
        return view.range(query).result() instanceof Result.Range range
                        && !range.kvs().isEmpty()
                ? range.kvs().get(0)
                : null;
    }

    /** Adds the value if its key is new, or if its previous value would still have been in memory. */
    void offer(MvccKeyValue kv, @Nullable MvccKeyValue previous) {
        long atNs = nowNs.getAsLong();
        if (marks.isEmpty() || atNs - marks.getLast().atNs >= MARK_INTERVAL_NS) {
            marks.add(new TimedRevision(kv.modRevision(), atNs));
        }
        while (atNs - marks.getFirst().atNs > AGE_NS_MAX) {
            marks.remove();
        }
        if (previous == null || previous.modRevision() >= marks.getFirst().revision) {
            add(kv);
        }
    }

    /** Takes the only change of its revision, in ascending order. A value that is larger than a chunk is not kept. */
    void add(MvccKeyValue kv) {
        long sizeBytes = (long) SLOT_BYTES + kv.value().length;
        if (sizeBytes > chunkBytes) {
            return;
        }
        if (chunks.isEmpty() || newest().freeBytes() < sizeBytes) {
            chunks.add(new ValueChunk(nextBuffer()));
        }
        newest().add(kv, nowNs.getAsLong());
    }

    private ValueChunk newest() {
        return chunks.getLast();
    }

    private ByteBuffer nextBuffer() {
        boolean reusesOldest = chunks.size() == chunkCountMax
                || (!chunks.isEmpty() && chunks.get(0).isObsolete(nowNs.getAsLong()));
        return reusesOldest ? chunks.remove(0).buffer : ByteBuffer.allocateDirect(chunkBytes);
    }

    /** Completes a state that has neither value nor lease. Returns null if they are not kept. */
    @Nullable
    MvccKeyValue take(MvccKeyValue indexed) {
        for (ValueChunk chunk : chunks) {
            if (chunk.lastRevision >= indexed.modRevision()) {
                return chunk.take(indexed);
            }
        }
        return null;
    }

    long sizeBytes() {
        return (long) chunks.size() * chunkBytes;
    }

    /** Slots grow from the start of the buffer, and values from its end. */
    private static final class ValueChunk {
        private final ByteBuffer buffer;
        private int count;
        private int takenCount;
        private int dataStart;
        private long lastRevision;
        private long lastAddedNs;

        ValueChunk(ByteBuffer buffer) {
            this.buffer = buffer;
            this.dataStart = buffer.capacity();
        }

        int freeBytes() {
            return dataStart - count * SLOT_BYTES;
        }

        boolean isObsolete(long nowNs) {
            return takenCount >= count || nowNs - lastAddedNs > AGE_NS_MAX;
        }

        void add(MvccKeyValue kv, long nowNs) {
            int slot = count++ * SLOT_BYTES;
            dataStart -= kv.value().length;
            buffer.putLong(slot, kv.modRevision())
                    .putLong(slot + LEASE_OFFSET, kv.lease())
                    .putInt(slot + DATA_OFFSET, dataStart)
                    .putInt(slot + SIZE_OFFSET, kv.value().length)
                    .put(dataStart, kv.value());
            lastRevision = kv.modRevision();
            lastAddedNs = nowNs;
        }

        @Nullable
        MvccKeyValue take(MvccKeyValue indexed) {
            long revision = indexed.modRevision();
            int slot = firstSlotFrom(revision);
            if (buffer.getLong(slot) != revision) {
                return null;
            }
            takenCount++;
            byte[] value = new byte[buffer.getInt(slot + SIZE_OFFSET)];
            buffer.get(buffer.getInt(slot + DATA_OFFSET), value);
            return new MvccKeyValue(
                    indexed.key(),
                    indexed.createRevision(),
                    revision,
                    indexed.version(),
                    value,
                    buffer.getLong(slot + LEASE_OFFSET));
        }

        private int firstSlotFrom(long revision) {
            int low = 0;
            int high = count;
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (buffer.getLong(middle * SLOT_BYTES) < revision) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low * SLOT_BYTES;
        }
    }
}
