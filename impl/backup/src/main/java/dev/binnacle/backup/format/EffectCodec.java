package dev.binnacle.backup.format;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Encodes effects one after the other into a buffer, and decodes such bytes. */
public final class EffectCodec implements EffectVisitor {
    private static final byte RECORD = 1;
    private static final byte TABLE_CHANGE = 2;
    private static final byte POINT = 3;
    private static final byte INEXACT_POINT = 4;
    private static final int FIXED_BYTES_MAX = 64;
    private static final int ABSENT = -1;

    private ByteBuffer buffer = ByteBuffer.allocate(1 << 10);

    @Override
    public void onRecord(int sub, MvccKeyValue record) {
        reserve(record.key().length + record.value().length);
        buffer.put(RECORD).putLong(record.modRevision()).putInt(sub);
        buffer.putLong(record.createRevision()).putLong(record.version()).putLong(record.lease());
        put(record.key());
        put(record.value());
    }

    @Override
    public void onTableChange(TableChange change) {
        reserve(change.sizeBytes());
        buffer.put(TABLE_CHANGE).putLong(change.index()).putLong(change.revision());
        put(EtcdRecordCodec.text(change.table().bucket()));
        put(change.key());
        put(change.value());
    }

    @Override
    public void onPoint(Point point) {
        reserve(0);
        boolean isExact = point.timing() == Point.Timing.EXACT;
        buffer.put(isExact ? POINT : INEXACT_POINT);
        buffer.putLong(point.index()).putLong(point.revision()).putLong(point.timeMs());
        if (!isExact) {
            buffer.put((byte) (point.timing() == Point.Timing.LATE ? 1 : 2));
        }
    }

    private void put(byte @Nullable [] bytes) {
        buffer.putInt(bytes == null ? ABSENT : bytes.length);
        if (bytes != null) {
            buffer.put(bytes);
        }
    }

    private void reserve(int sizeBytes) {
        int neededBytes = buffer.position() + FIXED_BYTES_MAX + sizeBytes;
        if (neededBytes > buffer.capacity()) {
            buffer = ByteBuffer.allocate(Math.max(neededBytes, buffer.capacity() * 3 / 2))
                    .put(buffer.flip());
        }
    }

    public int sizeBytes() {
        return buffer.position();
    }

    /** Returns what was encoded, and begins again. The bytes are valid until the next effect. */
    public ByteBuffer take() {
        ByteBuffer encoded = buffer.slice(0, buffer.position());
        buffer.clear();
        return encoded;
    }

    /** @param name of the file, for the exception */
    public static void decode(String name, ByteBuffer bytes, EffectVisitor visitor) throws IOException {
        try {
            while (bytes.hasRemaining()) {
                switch (bytes.get()) {
                    case RECORD -> decodeRecord(bytes, visitor);
                    case TABLE_CHANGE -> visitor.onTableChange(decodeTableChange(name, bytes));
                    case POINT -> visitor.onPoint(decodePoint(bytes));
                    case INEXACT_POINT ->
                        visitor.onPoint(
                                decodePoint(bytes).with(bytes.get() == 1 ? Point.Timing.LATE : Point.Timing.DOUBTED));
                    default -> throw new DamagedBackupException(name, "contains an item of an unknown type");
                }
            }
        } catch (BufferUnderflowException e) {
            throw new DamagedBackupException(name, "ends within an item");
        }
    }

    private static Point decodePoint(ByteBuffer bytes) {
        return new Point(bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    private static void decodeRecord(ByteBuffer bytes, EffectVisitor visitor) throws IOException {
        long main = bytes.getLong();
        int sub = bytes.getInt();
        long createRevision = bytes.getLong();
        long version = bytes.getLong();
        long lease = bytes.getLong();
        byte[] key = get(bytes, bytes.getInt());
        visitor.onRecord(sub, new MvccKeyValue(key, createRevision, main, version, get(bytes, bytes.getInt()), lease));
    }

    private static TableChange decodeTableChange(String name, ByteBuffer bytes) throws DamagedBackupException {
        long index = bytes.getLong();
        long revision = bytes.getLong();
        String bucket = EtcdRecordCodec.text(get(bytes, bytes.getInt()));
        Table table = TableChange.TABLES.stream()
                .filter(each -> each.bucket().equals(bucket))
                .findAny()
                .orElseThrow(() -> new DamagedBackupException(name, "changes an unknown table"));
        byte[] key = get(bytes, bytes.getInt());
        int sizeBytes = bytes.getInt();
        return new TableChange(index, revision, table, key, sizeBytes == ABSENT ? null : get(bytes, sizeBytes));
    }

    private static byte[] get(ByteBuffer bytes, int sizeBytes) {
        if (sizeBytes < 0 || sizeBytes > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] result = new byte[sizeBytes];
        bytes.get(result);
        return result;
    }
}
