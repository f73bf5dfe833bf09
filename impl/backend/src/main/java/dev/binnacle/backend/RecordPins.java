package dev.binnacle.backend;

import dev.binnacle.backend.RecordRuns.Wanted;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.PinnedRecords;
import dev.binnacle.store.storage.StorageBackend;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/**
 * The {@link PinnedRecords} of one database. A pin costs nothing until a record is to be removed. The applying thread
 * then saves the state for all open pins: a snapshot of RocksDB, and the records that are not committed yet. So a
 * compaction never waits for a slow client. A pin reads the saved state only for records that the backend lacks.
 */
final class RecordPins {
    /** Smaller records leave little garbage, and their look-ups are quicker together than into a buffer. */
    private static final int LARGE_RECORD_BYTES = 2 << 10;

    private final StorageBackend backend;
    private final WriteBuffer writeBuffer;
    private final RocksFiles files;
    private final Queue<Pin> open = new ConcurrentLinkedQueue<>();
    private final Queue<Pin> unsaved = new ConcurrentLinkedQueue<>();

    /** The memory that is left for the uncommitted records of all saved states. */
    private final AtomicLong freeBytes;

    private volatile boolean isClosed;

    RecordPins(StorageBackend backend, WriteBuffer writeBuffer, RocksFiles files, long savedBytesMax) {
        this.backend = backend;
        this.writeBuffer = writeBuffer;
        this.files = files;
        this.freeBytes = new AtomicLong(savedBytesMax);
    }

    /** Pins the records through main revision {@code lastMain}. Takes over a reference to the files. Any thread. */
    PinnedRecords pin(long lastMain) {
        Pin pin = new Pin(lastMain);
        open.add(pin);
        unsaved.add(pin);
        if (isClosed) {
            pin.close();
        }
        return pin;
    }

    /** Applying thread only. */
    void beforeRemoval() {
        if (unsaved.isEmpty()) {
            return;
        }
        List<Pin> pins = new ArrayList<>();
        for (Pin pin = unsaved.poll(); pin != null; pin = unsaved.poll()) {
            pins.add(pin);
        }
        SavedState state = new SavedState(
                pins.stream().mapToLong(pin -> pin.lastMain).max().orElse(0));
        pins.forEach(pin -> pin.keep(state));
        state.release();
    }

    /** Closes all pins, because the database cannot be closed before them. Their next read fails. */
    void close() {
        isClosed = true;
        open.forEach(Pin::close);
    }

    /** Reads the records that the database has, without a copy in the heap, as far as they fit. */
    private void readInto(
            ByteBuffer buffer, long[] mains, int[] subs, @Nullable KeyValueSlice[] slices, boolean fillsCache) {
        if (!files.tryAcquire()) {
            return;
        }
        try (ReadOptions options = new ReadOptions().setFillCache(fillsCache)) {
            List<Wanted> wanted = new ArrayList<>(mains.length);
            for (int i = 0; i < mains.length; i++) {
                wanted.add(new Wanted(new Revision(mains[i], subs[i]), i));
            }
            RecordRuns.read(files, wanted, (cursor, index) -> {
                int sizeBytes = cursor.copyTo(buffer.slice());
                slices[index] = take(buffer, cursor.revision(), sizeBytes);
                return sizeBytes;
            });
            for (Wanted each : wanted) {
                if (slices[each.index()] == null && buffer.remaining() > Revision.SIZE_BYTES) {
                    slices[each.index()] = lookUp(buffer, each.at(), options);
                }
            }
        } catch (RocksDBException e) {
            throw files.failed("read", e);
        } finally {
            files.release();
        }
    }

    private @Nullable KeyValueSlice lookUp(ByteBuffer buffer, Revision at, ReadOptions options)
            throws RocksDBException {
        ByteBuffer key = buffer.slice().put(at.encode()).flip();
        ByteBuffer stored = buffer.position(buffer.position() + key.limit()).slice();
        return take(buffer, at, files.db().get(files.family(RocksFiles.Family.RECORDS), options, key, stored));
    }

    /** The record that was copied to the position of the buffer; null if there was none, or no room for it. */
    private @Nullable KeyValueSlice take(ByteBuffer buffer, Revision at, int sizeBytes) {
        if (sizeBytes <= 0 || sizeBytes > buffer.remaining()) {
            return null;
        }
        ByteBuffer stored = buffer.slice(buffer.position(), sizeBytes);
        buffer.position(buffer.position() + sizeBytes);
        return KeyValueCodec.decodeInPlace(at, files.verified(at, stored));
    }

    private final class Pin implements PinnedRecords {
        private final long lastMain;
        private final AtomicBoolean isOpen = new AtomicBoolean(true);
        private final AtomicBoolean isUnread = new AtomicBoolean(true);
        private final AtomicReference<@Nullable SavedState> saved = new AtomicReference<>();

        Pin(long lastMain) {
            this.lastMain = lastMain;
        }

        void keep(SavedState state) {
            if (state.tryAcquire()) {
                saved.set(state);
            }
            if (!isOpen.get()) {
                releaseSaved(); // closed in the meantime
            }
        }

        @Override
        public @Nullable KeyValueSlice[] read(long[] mains, int[] subs, ByteBuffer buffer) {
            boolean areLarge = buffer.isDirect() && buffer.remaining() >= (long) mains.length * LARGE_RECORD_BYTES;
            @Nullable KeyValueSlice[] slices = new KeyValueSlice[mains.length];
            @Nullable MvccKeyValue[] batch = areLarge ? new MvccKeyValue[mains.length] : backend.readMany(mains, subs);
            if (areLarge) {
                // A get of a large value is one read of a few records. The many reads of a list would flood the cache.
                boolean isFirst = isUnread.getAndSet(false);
                readInto(buffer, mains, subs, slices, isFirst && mains.length < RocksBackend.BATCH_COUNT_MIN);
            }
            for (int i = 0; i < slices.length; i++) {
                if (slices[i] == null) {
                    MvccKeyValue record = batch[i] != null ? batch[i] : readAlone(new Revision(mains[i], subs[i]));
                    slices[i] = record == null ? null : KeyValueSlice.of(record);
                }
            }
            return slices;
        }

        /** Finds a record in the write buffer or in the saved state, or reports why it cannot be read. */
        private @Nullable MvccKeyValue readAlone(Revision at) {
            MvccKeyValue record = backend.read(at.main(), at.sub());
            return record != null ? record : readSaved(at);
        }

        private @Nullable MvccKeyValue readSaved(Revision at) {
            SavedState state = saved.get();
            if (state == null || !state.tryAcquire()) {
                return null;
            }
            try {
                return state.read(at);
            } finally {
                state.release();
            }
        }

        @Override
        public void close() {
            if (isOpen.compareAndSet(true, false)) {
                unsaved.remove(this);
                open.remove(this);
                releaseSaved();
                files.release();
            }
        }

        private void releaseSaved() {
            SavedState state = saved.getAndSet(null);
            if (state != null) {
                state.release();
            }
        }
    }

    /** The records at one moment. It counts references, because using a released snapshot would crash the process. */
    private final class SavedState {
        private final Map<Revision, MvccKeyValue> uncommitted = new HashMap<>();
        private final AtomicInteger references = new AtomicInteger(1);
        private final Snapshot snapshot;
        private final long sizeBytes;

        /** The buffer is read first: a record leaves it only after it has reached the database. */
        SavedState(long lastMain) {
            long savedBytes = 0;
            for (BufferedWrite.RecordWrite write :
                    writeBuffer.records(Revision.NONE.next(), new Revision(lastMain, Integer.MAX_VALUE))) {
                if (write.record != null && savedBytes + write.sizeBytes() <= freeBytes.get()) {
                    savedBytes += write.sizeBytes();
                    uncommitted.put(write.revision, write.record);
                }
            }
            sizeBytes = savedBytes;
            freeBytes.addAndGet(-savedBytes);
            files.acquire();
            snapshot = files.db().getSnapshot();
        }

        @Nullable
        MvccKeyValue read(Revision at) {
            MvccKeyValue record = uncommitted.get(at);
            if (record != null) {
                return record;
            }
            try (ReadOptions options = new ReadOptions().setSnapshot(snapshot).setFillCache(false)) {
                byte[] stored = files.db().get(files.family(RocksFiles.Family.RECORDS), options, at.encode());
                return stored == null ? null : KeyValueCodec.decode(at, files.verified(at, stored));
            } catch (RocksDBException e) {
                throw files.failed("read", e);
            }
        }

        boolean tryAcquire() {
            return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
        }

        void release() {
            if (references.decrementAndGet() == 0) {
                files.db().releaseSnapshot(snapshot);
                files.release();
                freeBytes.addAndGet(sizeBytes);
            }
        }
    }
}
