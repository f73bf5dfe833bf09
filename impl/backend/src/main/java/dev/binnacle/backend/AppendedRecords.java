package dev.binnacle.backend;

import dev.binnacle.backend.file.Revision;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The appended records that are not committed yet, ascending, in a ring that grows. One thread adds, another one evicts
 * the oldest, and all may read. A linked structure would cost the collector much: a node that reached the old
 * generation keeps all later ones alive.
 */
final class AppendedRecords {
    private static final int CAPACITY_MIN = 16;

    /** Has the record of each position from {@link #head} on and before {@link #tail}. */
    private volatile AtomicReferenceArray<BufferedWrite.@Nullable RecordWrite> ring =
            new AtomicReferenceArray<>(CAPACITY_MIN);

    private final AtomicLong head = new AtomicLong();
    private final AtomicLong tail = new AtomicLong();

    void add(BufferedWrite.RecordWrite write) {
        long end = tail.get();
        long start = head.get();
        AtomicReferenceArray<BufferedWrite.@Nullable RecordWrite> slots = ring;
        if (end - start == slots.length()) {
            var larger = new AtomicReferenceArray<BufferedWrite.@Nullable RecordWrite>(2 * slots.length());
            for (long position = start; position < end; position++) {
                larger.setPlain(slotOf(position, larger), slots.get(slotOf(position, slots)));
            }
            slots = larger;
            ring = larger;
        }
        slots.setRelease(slotOf(end, slots), write);
        tail.setRelease(end + 1);
    }

    void evictOldest(BufferedWrite.RecordWrite oldest) {
        long position = head.getAndIncrement();
        AtomicReferenceArray<BufferedWrite.@Nullable RecordWrite> slots = ring;
        slots.compareAndSet(slotOf(position, slots), oldest, null); // the slot may already have a new record
    }

    BufferedWrite.@Nullable RecordWrite find(Revision revision) {
        long end = tail.get();
        long position = firstFrom(revision, end);
        BufferedWrite.RecordWrite write = position < end ? at(position) : null;
        // The generated equals of a record is slow until C2 has compiled it.
        return write != null && write.revision.compareTo(revision) == 0 ? write : null;
    }

    /** Visits those from {@code start} on and before {@code end}. */
    void forEach(Revision start, Revision end, Consumer<BufferedWrite.RecordWrite> visitor) {
        long last = tail.get();
        long endPosition = firstFrom(end, last);
        for (long position = firstFrom(start, last); position < endPosition; position++) {
            BufferedWrite.RecordWrite write = at(position);
            if (write != null) {
                visitor.accept(write);
            }
        }
    }

    /** Evicted records count as older than {@code revision}. */
    private long firstFrom(Revision revision, long end) {
        long low = head.get();
        long high = end;
        BufferedWrite.RecordWrite oldest = low < high ? at(low) : null;
        if (oldest != null && oldest.revision.compareTo(revision) >= 0) {
            return low; // as for most reads
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            BufferedWrite.RecordWrite write = at(middle);
            if (write == null || write.revision.compareTo(revision) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Null if it is evicted. A slot is used again only after that, so the head is read last. */
    private BufferedWrite.@Nullable RecordWrite at(long position) {
        AtomicReferenceArray<BufferedWrite.@Nullable RecordWrite> slots = ring;
        BufferedWrite.RecordWrite write = slots.get(slotOf(position, slots));
        return position >= head.get() ? write : null;
    }

    private static int slotOf(long position, AtomicReferenceArray<?> slots) {
        return (int) position & (slots.length() - 1);
    }
}
