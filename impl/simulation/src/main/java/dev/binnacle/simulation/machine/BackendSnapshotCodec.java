package dev.binnacle.simulation.machine;

import dev.binnacle.simulation.invariant.InvariantViolation;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Serializes the content of a backend for a snapshot. */
final class BackendSnapshotCodec {
    private static final int TABLE_END = -1;
    private static final long RECORDS_END = -1;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);

    private BackendSnapshotCodec() {}

    static byte[] of(StorageBackend backend) {
        BackendSnapshotCodec image = new BackendSnapshotCodec();
        try {
            for (Table table : Table.REPLICATED) {
                backend.forEach(table, image::writeEntry);
                image.out.writeInt(TABLE_END);
            }
            backend.scan(0, Long.MAX_VALUE, image::writeRecord);
            image.out.writeLong(RECORDS_END);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return image.bytes.toByteArray();
    }

    private void writeEntry(byte[] key, byte[] value) {
        try {
            write(key);
            write(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean writeRecord(long main, int sub, MvccKeyValue record) {
        try {
            out.writeLong(main);
            out.writeInt(sub);
            write(record.key());
            out.writeLong(record.createRevision());
            out.writeLong(record.modRevision());
            out.writeLong(record.version());
            write(record.value());
            out.writeLong(record.lease());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return true;
    }

    private void write(byte[] value) throws IOException {
        out.writeInt(value.length);
        out.write(value);
    }

    /** Returns a backend with the content of the snapshot, durable, as of this log entry. */
    static MemoryBackend restore(byte[] image, long index, long term) {
        MemoryBackend backend = new MemoryBackend();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(image))) {
            for (Table table : Table.REPLICATED) {
                for (int length = in.readInt(); length != TABLE_END; length = in.readInt()) {
                    byte[] key = in.readNBytes(length);
                    backend.put(table, key, in.readNBytes(in.readInt()));
                }
            }
            for (long main = in.readLong(); main != RECORDS_END; main = in.readLong()) {
                backend.append(main, in.readInt(), record(in));
            }
        } catch (IOException e) {
            throw new InvariantViolation("StateMachineSafety", "a truncated snapshot is restored: " + e);
        }
        backend.markApplied(index, term);
        backend.flush();
        return backend;
    }

    private static MvccKeyValue record(DataInputStream in) throws IOException {
        byte[] key = in.readNBytes(in.readInt());
        long createRevision = in.readLong();
        long modRevision = in.readLong();
        long version = in.readLong();
        byte[] value = in.readNBytes(in.readInt());
        return new MvccKeyValue(key, createRevision, modRevision, version, value, in.readLong());
    }
}
