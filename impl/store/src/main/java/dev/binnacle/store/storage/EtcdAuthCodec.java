package dev.binnacle.store.storage;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes users and roles as etcd's database stores them; canonical, as in {@link EtcdRecordCodec}. */
public final class EtcdAuthCodec {
    private static final byte[] EMPTY = {};

    private EtcdAuthCodec() {}

    /** Encodes {@code authpb.User}. */
    public static byte[] user(AuthUser user) {
        EtcdRecordCodec.ProtobufMessage options = new EtcdRecordCodec.ProtobufMessage(2);
        options.number(1, user.hasNoPassword() ? 1 : 0);
        EtcdRecordCodec.ProtobufMessage message = new EtcdRecordCodec.ProtobufMessage(96);
        message.bytes(1, EtcdRecordCodec.text(user.name()));
        message.bytes(2, user.password());
        user.roles().forEach(role -> message.bytes(3, EtcdRecordCodec.text(role)));
        message.message(4, options.toByteArray());
        return message.toByteArray();
    }

    public static AuthUser user(byte[] message) {
        ProtobufFields user = new ProtobufFields(message);
        boolean hasNoPassword = new ProtobufFields(user.last(4)).number(1) != 0;
        List<String> roles = user.all(3).stream().map(EtcdRecordCodec::text).toList();
        return new AuthUser(EtcdRecordCodec.text(user.last(1)), user.last(2), hasNoPassword, roles);
    }

    /** Encodes {@code authpb.Role}. */
    public static byte[] role(AuthRole role) {
        EtcdRecordCodec.ProtobufMessage message = new EtcdRecordCodec.ProtobufMessage(64);
        message.bytes(1, EtcdRecordCodec.text(role.name()));
        for (Permission permission : role.permissions()) {
            EtcdRecordCodec.ProtobufMessage inner = new EtcdRecordCodec.ProtobufMessage(32);
            inner.number(1, permission.kind().ordinal());
            inner.bytes(2, permission.keys().key());
            inner.bytes(3, permission.keys().end());
            message.message(2, inner.toByteArray());
        }
        return message.toByteArray();
    }

    public static AuthRole role(byte[] message) {
        ProtobufFields role = new ProtobufFields(message);
        return new AuthRole(
                EtcdRecordCodec.text(role.last(1)),
                role.all(2).stream().map(EtcdAuthCodec::permission).toList());
    }

    private static Permission permission(byte[] message) {
        ProtobufFields permission = new ProtobufFields(message);
        Permission.Kind[] kinds = Permission.Kind.values();
        long kind = permission.number(1);
        if (kind < 0 || kind >= kinds.length) {
            throw new IllegalArgumentException("unknown permission type " + kind + " in a role");
        }
        return new Permission(kinds[(int) kind], new KeyRange(permission.last(2), permission.last(3)));
    }

    /** The fields of a protobuf message that contains only varints and byte strings. */
    private static final class ProtobufFields {
        private final List<Field> fields = new ArrayList<>();

        private record Field(long tag, long number, byte[] bytes) {}

        ProtobufFields(byte[] message) {
            ByteBuffer in = ByteBuffer.wrap(message);
            while (in.hasRemaining()) {
                long tag = EtcdRecordCodec.readVarint(in);
                long value = EtcdRecordCodec.readVarint(in);
                boolean isNumber = (tag & 7) == EtcdRecordCodec.VARINT;
                if (!isNumber
                        && ((tag & 7) != EtcdRecordCodec.LENGTH_DELIMITED || value < 0 || value > in.remaining())) {
                    throw new IllegalArgumentException(
                            "damaged record of a user or role: invalid field " + (tag >>> 3));
                }
                byte[] bytes = isNumber ? EMPTY : new byte[(int) value];
                in.get(bytes);
                fields.add(new Field(tag, value, bytes));
            }
        }

        /** The value of the last field with this number, 0 if there is none. */
        long number(int field) {
            long number = 0;
            for (Field candidate : fields) {
                number = candidate.tag == ((long) field << 3 | EtcdRecordCodec.VARINT) ? candidate.number : number;
            }
            return number;
        }

        byte[] last(int field) {
            List<byte[]> all = all(field);
            return all.isEmpty() ? EMPTY : all.getLast();
        }

        List<byte[]> all(int field) {
            return fields.stream()
                    .filter(candidate -> candidate.tag == ((long) field << 3 | EtcdRecordCodec.LENGTH_DELIMITED))
                    .map(Field::bytes)
                    .toList();
        }
    }
}
