package dev.binnacle.store.storage;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.MvccKeyValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes records as etcd's database stores them. HashKV hashes these bytes, the tables store them, and backups in
 * etcd's format contain them. The protobuf encoding is canonical: ascending field numbers, no zero values.
 *
 * <p>The methods that put bytes into an array need room for them, and return the offset after them.
 */
public final class EtcdRecordCodec {
    /** Name of the bucket with the key-value records. Each of the other buckets is a {@link StorageBackend.Table}. */
    public static final String RECORDS = "key";

    public static final int REVISION_KEY_BYTES_MAX = 18;

    /** A tag and a varint. */
    private static final int FIELD_BYTES_MAX = 11;

    /** The size of {@code mvccpb.KeyValue} without the bytes of its key and its value. */
    public static final int FIELDS_BYTES_MAX = 6 * FIELD_BYTES_MAX;

    private static final byte[] EMPTY = {};
    static final int VARINT = 0;
    static final int LENGTH_DELIMITED = 2;

    private EtcdRecordCodec() {}

    /**
     * The key of a record: 8 bytes main revision, {@code '_'}, 8 bytes sub revision, and {@code 't'} for a tombstone.
     */
    public static byte[] revisionKey(long main, long sub, boolean isTombstone) {
        byte[] bytes = new byte[revisionKeySizeBytes(isTombstone)];
        putRevisionKey(main, sub, isTombstone, bytes, 0);
        return bytes;
    }

    public static int revisionKeySizeBytes(boolean isTombstone) {
        return REVISION_KEY_BYTES_MAX - (isTombstone ? 0 : 1);
    }

    public static int putRevisionKey(long main, long sub, boolean isTombstone, byte[] target, int offset) {
        ByteBuffer.wrap(target).position(offset).putLong(main).put((byte) '_').putLong(sub);
        if (isTombstone) {
            target[offset + REVISION_KEY_BYTES_MAX - 1] = 't';
        }
        return offset + revisionKeySizeBytes(isTombstone);
    }

    public static long mainRevision(byte[] revision) {
        return ByteBuffer.wrap(revision).getLong();
    }

    /** See {@link RecordHead#isTombstone}. */
    public static boolean isTombstone(MvccKeyValue record) {
        return RecordHead.of(record).isTombstone();
    }

    /** Encodes {@code mvccpb.KeyValue}; for a tombstone only the key. */
    public static byte[] encodeKeyValue(MvccKeyValue record) {
        LentRecord lent = LentRecord.of(record);
        byte[] bytes = new byte[keyValueSizeBytes(lent)];
        putKeyValue(lent, bytes, 0);
        return bytes;
    }

    /** The size of the result of {@link #encodeKeyValue}. It reads neither the key nor the value. */
    public static int keyValueSizeBytes(LentRecord record) {
        return record.version() == 0
                ? RecordHead.messageSizeBytes(record.keySizeBytes(), 0, 0, 0, 0, 0)
                : RecordHead.messageSizeBytes(
                        record.keySizeBytes(),
                        record.createRevision(),
                        record.modRevision(),
                        record.version(),
                        record.valueSizeBytes(),
                        record.lease());
    }

    /** The bytes of the value that the message contains. */
    public static int valueSizeBytes(LentRecord record) {
        return record.version() == 0 ? 0 : record.valueSizeBytes();
    }

    /** As {@link #encodeKeyValue}. */
    public static int putKeyValue(LentRecord record, byte[] target, int offset) {
        int valueOffset = putBeforeValue(record, target, offset);
        int valueBytes = valueSizeBytes(record);
        System.arraycopy(record.valueBytes(), record.valueOffset(), target, valueOffset, valueBytes);
        return putAfterValue(record, target, valueOffset + valueBytes);
    }

    public static int putBeforeValue(LentRecord record, byte[] target, int offset) {
        int end = putUnlessZero(1, LENGTH_DELIMITED, record.keySizeBytes(), target, offset);
        System.arraycopy(record.keyBytes(), record.keyOffset(), target, end, record.keySizeBytes());
        end += record.keySizeBytes();
        if (record.version() != 0) {
            end = putUnlessZero(2, VARINT, record.createRevision(), target, end);
            end = putUnlessZero(3, VARINT, record.modRevision(), target, end);
            end = putUnlessZero(4, VARINT, record.version(), target, end);
            end = putUnlessZero(5, LENGTH_DELIMITED, record.valueSizeBytes(), target, end);
        }
        return end;
    }

    public static int putAfterValue(LentRecord record, byte[] target, int offset) {
        return record.version() == 0 ? offset : putUnlessZero(6, VARINT, record.lease(), target, offset);
    }

    private static int putUnlessZero(int field, int type, long number, byte[] target, int offset) {
        return number == 0 ? offset : putField(field, type, number, target, offset);
    }

    /** Writes a tag and a varint, which is the field's value or its length. */
    private static int putField(int field, int type, long number, byte[] target, int offset) {
        target[offset] = (byte) ((field << 3) | type);
        int last = offset + 1;
        long remaining = number;
        while ((remaining & ~0x7fL) != 0) {
            target[last++] = (byte) (remaining | 0x80);
            remaining >>>= 7;
        }
        target[last] = (byte) remaining;
        return last + 1;
    }

    public static byte[] leaseKey(long leaseId) {
        return ByteBuffer.allocate(Long.BYTES).putLong(leaseId).array();
    }

    /** Encodes {@code leasepb.Lease}. */
    public static byte[] encodeLease(long leaseId, long grantedTtlSeconds, long remainingTtlSeconds) {
        ProtobufMessage message = new ProtobufMessage(32);
        message.number(1, leaseId);
        message.number(2, grantedTtlSeconds);
        message.number(3, remainingTtlSeconds);
        return message.toByteArray();
    }

    /** Decodes {@code leasepb.Lease} into id, granted TTL and remaining TTL. */
    public static long[] decodeLease(byte[] lease) {
        return numbers(lease, 3);
    }

    /** Encodes {@code AlarmMember}, the key in the alarm table. */
    public static byte[] alarm(Alarm alarm) {
        ProtobufMessage message = new ProtobufMessage(16);
        message.number(1, alarm.memberId());
        message.number(2, alarm.kind().ordinal());
        return message.toByteArray();
    }

    public static Alarm alarm(byte[] bytes) {
        long[] numbers = numbers(bytes, 2);
        Alarm.Kind[] kinds = Alarm.Kind.values();
        if (numbers[1] < 0 || numbers[1] >= kinds.length) {
            throw new IllegalArgumentException("unknown alarm " + numbers[1] + " in the alarm table");
        }
        return new Alarm(numbers[0], kinds[(int) numbers[1]]);
    }

    /** The key of a member in the tables MEMBERS and MEMBERS_REMOVED. */
    public static byte[] memberKey(long memberId) {
        return text(Long.toHexString(memberId));
    }

    public static long memberId(byte[] memberKey) {
        return Long.parseUnsignedLong(text(memberKey), 16);
    }

    public static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte @Nullable [] bytes) {
        return new String(bytes == null ? EMPTY : bytes, StandardCharsets.UTF_8);
    }

    /** Reads the fields 1 to {@code count} of a message that contains only varints. */
    private static long[] numbers(byte[] message, int count) {
        long[] numbers = new long[count];
        ByteBuffer bytes = ByteBuffer.wrap(message);
        while (bytes.hasRemaining()) {
            long tag = readVarint(bytes);
            long value = readVarint(bytes);
            long field = tag >>> 3;
            if ((tag & 7) != VARINT) {
                throw new IllegalArgumentException("unexpected type of field " + field);
            }
            if (field >= 1 && field <= count) {
                numbers[(int) field - 1] = value;
            }
        }
        return numbers;
    }

    static long readVarint(ByteBuffer bytes) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && bytes.hasRemaining(); shift += 7) {
            byte next = bytes.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("unterminated number in a record");
    }

    /** Builds a protobuf message. */
    static final class ProtobufMessage {
        private byte[] bytes;
        private int end;

        ProtobufMessage(int sizeBytes) {
            bytes = new byte[sizeBytes];
        }

        void number(int field, long value) {
            reserve(0);
            end = putUnlessZero(field, VARINT, value, bytes, end);
        }

        void bytes(int field, byte[] value) {
            if (value.length > 0) {
                message(field, value);
            }
        }

        /** Adds an embedded message, also if it is empty. */
        void message(int field, byte[] value) {
            reserve(value.length);
            end = putField(field, LENGTH_DELIMITED, value.length, bytes, end);
            System.arraycopy(value, 0, bytes, end, value.length);
            end += value.length;
        }

        private void reserve(int contentBytes) {
            if (bytes.length - end < FIELD_BYTES_MAX + contentBytes) {
                bytes = Arrays.copyOf(bytes, 2 * bytes.length + FIELD_BYTES_MAX + contentBytes);
            }
        }

        byte[] toByteArray() {
            return Arrays.copyOf(bytes, end);
        }
    }
}
