package dev.binnacle.store;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The events of one revision. A small command can delete every key, or copy large values with {@code ignore_value}, so
 * this list holds little beyond what the command and the index hold anyway. Read it before the revision is compacted.
 */
public final class EventList extends AbstractList<Event> implements RandomAccess {
    private static final int COPIED_BYTES_MAX = 1 << 20;
    private static final byte[] NO_VALUE = {};
    private static final Object STORED = new Object();

    private final long main;
    private final IntFunction<@Nullable MvccKeyValue> stored;

    /** The {@link Event} of a put, the key of a delete, or {@link #STORED}. */
    private final List<Object> changes = new ArrayList<>(1);

    private long copiedBytes;

    /** @param stored reads the record of a sub revision */
    public EventList(long main, IntFunction<@Nullable MvccKeyValue> stored) {
        this.main = main;
        this.stored = stored;
    }

    /** @param isValueCopied whether the value comes from the store, and not from the command */
    public void addPut(MvccKeyValue kv, boolean isValueCopied) {
        copiedBytes += isValueCopied ? kv.value().length : 0;
        changes.add(
                isValueCopied && copiedBytes > FixedSizes.choose(COPIED_BYTES_MAX, 4) ? STORED : new Event(false, kv));
    }

    public void addDelete(byte[] key) {
        changes.add(key);
    }

    /** The size of the values that came from the store. */
    long copiedBytes() {
        return copiedBytes;
    }

    @Override
    public Event get(int sub) {
        Object change = changes.get(sub);
        if (change instanceof byte[] key) {
            return new Event(true, new MvccKeyValue(key, 0, main, 0, NO_VALUE, 0));
        }
        return change instanceof Event event
                ? event
                : new Event(false, Objects.requireNonNull(stored.apply(sub), "the revision is not compacted yet"));
    }

    @Override
    public int size() {
        return changes.size();
    }
}
