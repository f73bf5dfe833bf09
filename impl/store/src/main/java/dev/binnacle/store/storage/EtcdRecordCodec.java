package dev.binnacle.store.storage;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes records as etcd's database stores them. HashKV hashes these bytes, the tables store them, and backups in
 * etcd's format contain them. The protobuf encoding is canonical: ascending field numbers, no zero values.
 */
public final class EtcdRecordCodec {
    /** Name of the bucket with the key-value records. Each of the other buckets is a {@link StorageBackend.Table}. */
    public static final String RECORDS = "key";

    public static final int REVISION_KEY_BYTES_MAX = 18;

    private static final byte[] EMPTY = {};
    static final int VARINT = 0;
    static final int LENGTH_DELIMITED = 2;

    private EtcdRecordCodec() {}

    /**
     * The key of a record: 8 bytes main revision, {@code '_'}, 8 bytes sub revision, and {@code 't'} for a tombstone.
     */
    public static byte[] revisionKey(long main, long sub, boolean isTombstone) {
        ByteBuffer bytes = ByteBuffer.allocate(REVISION_KEY_BYTES_MAX - (isTombstone ? 0 : 1));
        putRevisionKey(main, sub, isTombstone, bytes);
        return bytes.array();
    }

    public static void putRevisionKey(long main, long sub, boolean isTombstone, ByteBuffer target) {
        target.putLong(main).put((byte) '_').putLong(sub);
        if (isTombstone) {
            target.put((byte) 't');
        }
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
        ByteBuffer bytes = ByteBuffer.allocate(keyValueSizeBytes(RecordHead.of(record)));
        putKeyValue(KeyValueSlice.of(record), bytes);
        return bytes.array();
    }

    /** The size of the result of {@link #encodeKeyValue}. */
    public static int keyValueSizeBytes(RecordHead head) {
        return (head.version() == 0 ? new RecordHead(head.key(), 0, 0, 0, 0, 0) : head).messageSizeBytes();
    }

    /** As {@link #encodeKeyValue}, into a buffer that has room for it. */
    public static void putKeyValue(KeyValueSlice record, ByteBuffer target) {
        if (record.key().length > 0) {
            putField(1, LENGTH_DELIMITED, record.key().length, target).put(record.key());
        }
        if (record.version() != 0) {
            putNumber(2, record.createRevision(), target);
            putNumber(3, record.modRevision(), target);
            putNumber(4, record.version(), target);
            if (record.value().hasRemaining()) {
                putField(5, LENGTH_DELIMITED, record.value().remaining(), target)
                        .put(record.value().duplicate());
            }
            putNumber(6, record.lease(), target);
        }
    }

    private static void putNumber(int field, long value, ByteBuffer target) {
        if (value != 0) {
            putField(field, VARINT, value, target);
        }
    }

    /** Writes a tag and a varint, which is the field's value or its length. */
    private static ByteBuffer putField(int field, int type, long number, ByteBuffer target) {
        target.put((byte) ((field << 3) | type));
        long remaining = number;
        while ((remaining & ~0x7fL) != 0) {
            target.put((byte) (remaining | 0x80));
            remaining >>>= 7;
        }
        return target.put((byte) remaining);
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
        /** A tag and a varint. */
        private static final int FIELD_BYTES_MAX = 11;

        private ByteBuffer bytes;

        ProtobufMessage(int sizeBytes) {
            bytes = ByteBuffer.allocate(sizeBytes);
        }

        void number(int field, long value) {
            putNumber(field, value, withRoomFor(0));
        }

        void bytes(int field, byte[] value) {
            if (value.length > 0) {
                message(field, value);
            }
        }

        /** Adds an embedded message, also if it is empty. */
        void message(int field, byte[] value) {
            putField(field, LENGTH_DELIMITED, value.length, withRoomFor(value.length))
                    .put(value);
        }

        private ByteBuffer withRoomFor(int contentBytes) {
            if (bytes.remaining() < FIELD_BYTES_MAX + contentBytes) {
                bytes = ByteBuffer.allocate(2 * bytes.capacity() + FIELD_BYTES_MAX + contentBytes)
                        .put(bytes.flip());
            }
            return bytes;
        }

        byte[] toByteArray() {
            return Arrays.copyOf(bytes.array(), bytes.position());
        }
    }
}
