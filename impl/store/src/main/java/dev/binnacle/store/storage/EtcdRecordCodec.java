package dev.binnacle.store.storage;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.MvccKeyValue;
import java.io.ByteArrayOutputStream;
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

    private static final byte[] EMPTY = {};
    static final int VARINT = 0;
    static final int LENGTH_DELIMITED = 2;

    private EtcdRecordCodec() {}

    /**
     * The key of a record: 8 bytes main revision, {@code '_'}, 8 bytes sub revision, and {@code 't'} for a tombstone.
     */
    public static byte[] revisionKey(long main, long sub, boolean isTombstone) {
        ByteBuffer bytes = ByteBuffer.allocate(isTombstone ? 18 : 17);
        bytes.putLong(main).put((byte) '_').putLong(sub);
        if (isTombstone) {
            bytes.put((byte) 't');
        }
        return bytes.array();
    }

    public static long mainRevision(byte[] revision) {
        return ByteBuffer.wrap(revision).getLong();
    }

    /** Whether the record is a tombstone. A record with an empty key is not: it only raises the store's revision. */
    public static boolean isTombstone(MvccKeyValue record) {
        return record.version() == 0 && record.key().length > 0;
    }

    /** Encodes {@code mvccpb.KeyValue}; for a tombstone only the key. */
    public static byte[] encodeKeyValue(MvccKeyValue record) {
        ProtobufMessage message = new ProtobufMessage(record.key().length + record.value().length + 48);
        message.bytes(1, record.key());
        if (record.version() != 0) {
            message.number(2, record.createRevision());
            message.number(3, record.modRevision());
            message.number(4, record.version());
            message.bytes(5, record.value());
            message.number(6, record.lease());
        }
        return message.toByteArray();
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
    static final class ProtobufMessage extends ByteArrayOutputStream {
        ProtobufMessage(int sizeBytes) {
            super(sizeBytes);
        }

        /** The lock of the superclass would take a fifth of a compaction, which hashes every record. */
        private void add(int value) {
            if (count == buf.length) {
                buf = Arrays.copyOf(buf, 2 * count + 1);
            }
            buf[count++] = (byte) value;
        }

        void number(int field, long value) {
            if (value != 0) {
                add((field << 3) | VARINT);
                varint(value);
            }
        }

        void bytes(int field, byte[] value) {
            if (value.length > 0) {
                message(field, value);
            }
        }

        /** Adds an embedded message, also if it is empty. */
        void message(int field, byte[] value) {
            add((field << 3) | LENGTH_DELIMITED);
            varint(value.length);
            write(value, 0, value.length);
        }

        private void varint(long value) {
            long remaining = value;
            while ((remaining & ~0x7fL) != 0) {
                add((int) ((remaining & 0x7f) | 0x80));
                remaining >>>= 7;
            }
            add((int) remaining);
        }
    }
}
