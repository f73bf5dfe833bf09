package dev.binnacle.etcd.parts;

import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.StoredKeys;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The keys or events of a large field. Their records stay readable until it is closed. */
public final class StoredElements {
    /** The field with the type of an event, which a put omits. */
    private static final int DELETE_TYPE_BYTES = 2;

    private final OpenKeys keys;
    private final @Nullable OpenKeys previous;
    private final boolean areEvents;
    private final int first;
    private final int count;
    private final long fieldSizeBytes;

    private record OpenKeys(StoredKeys list, StoredKeys.Reader reader) {
        OpenKeys(StoredKeys list) {
            this(list, list.open());
        }

        int bufferBytes(int from, int to) {
            int sizeBytes = 0;
            for (int row = from; row < to; row++) {
                sizeBytes += list.messageSizeBytes(row) + StoredKeys.Reader.OVERHEAD_BYTES;
            }
            return sizeBytes;
        }
    }

    private StoredElements(OpenKeys keys, @Nullable OpenKeys previous, boolean areEvents, int first, int count) {
        this.keys = keys;
        this.previous = previous;
        this.areEvents = areEvents;
        this.first = first;
        this.count = count;
        long sizeBytes = 0;
        for (int index = 0; index < count; index++) {
            sizeBytes += fieldSizeBytes(index);
        }
        this.fieldSizeBytes = sizeBytes;
    }

    static StoredElements ofKeys(StoredKeys keys) {
        return new StoredElements(new OpenKeys(keys), null, false, 0, keys.size());
    }

    public static StoredElements ofEvents(StoredKeys changes, @Nullable StoredKeys previous) {
        return new StoredElements(
                new OpenKeys(changes), previous == null ? null : new OpenKeys(previous), true, 0, changes.size());
    }

    /** The elements from {@code from} on and before {@code to}. Closing either closes both. */
    public StoredElements slice(int from, int to) {
        return new StoredElements(keys, previous, areEvents, first + from, to - from);
    }

    public int count() {
        return count;
    }

    /** Of all elements, with their tags and lengths. */
    long fieldSizeBytes() {
        return fieldSizeBytes;
    }

    /** Of one element, with its tag and length. */
    public long fieldSizeBytes(int index) {
        return LargeMessage.fieldSizeBytes(messageSizeBytes(index));
    }

    long messageSizeBytes(int index) {
        int row = first + index;
        long sizeBytes = keys.list.messageSizeBytes(row);
        if (areEvents) {
            int previousBytes = previous == null ? 0 : previous.list.messageSizeBytes(row);
            sizeBytes = (keys.list.isTombstone(row) ? DELETE_TYPE_BYTES : 0)
                    + LargeMessage.fieldSizeBytes(sizeBytes)
                    + (previousBytes == 0 ? 0 : LargeMessage.fieldSizeBytes(previousBytes));
        }
        return sizeBytes;
    }

    /** Receives a key, or an event with the previous state of its key. The values are valid only during the call. */
    interface ElementWriter {
        void write(int index, KeyValueSlice state, @Nullable KeyValueSlice previous) throws IOException;
    }

    boolean areEvents() {
        return areEvents;
    }

    /** Reads the elements from {@code from} on and before {@code to}. Large values do not enter the heap. */
    void forEach(int from, int to, ElementWriter writer) throws IOException {
        int keyBytes = keys.bufferBytes(first + from, first + to);
        int previousBytes = previous == null ? 0 : previous.bufferBytes(first + from, first + to);
        ByteBuf buffer = PartBuffers.allocate(keyBytes + previousBytes);
        try {
            @Nullable
            KeyValueSlice[] states = keys.reader.read(first + from, first + to, buffer.nioBuffer(0, keyBytes));
            @Nullable
            KeyValueSlice[] earlier = previous == null
                    ? new KeyValueSlice[to - from]
                    : previous.reader.read(first + from, first + to, buffer.nioBuffer(keyBytes, previousBytes));
            for (int i = 0; i < states.length; i++) {
                writer.write(from + i, Objects.requireNonNull(states[i]), earlier[i]);
            }
        } finally {
            buffer.release();
        }
    }

    public void close() {
        keys.reader.close();
        if (previous != null) {
            previous.reader.close();
        }
    }
}
