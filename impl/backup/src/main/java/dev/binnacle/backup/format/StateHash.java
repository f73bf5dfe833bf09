package dev.binnacle.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.Permission;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.View;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What a cluster says about its own state at a point, without looking at the backup.
 *
 * @param compactRevision for which {@code keyHash} is computed; -1 for none
 * @param keyHash etcd's HashKV: all keys with their values and history
 * @param tableHash of leases, alarms, users and roles; {@link #UNKNOWN} in a backup of etcd
 */
public record StateHash(Point point, long compactRevision, int keyHash, long tableHash) {
    public static final long UNKNOWN = -1;

    private static final int SIZE_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /** Reads all records. Returns nothing if a compaction has overtaken the view. */
    public static Optional<StateHash> of(View view, long timeMs) {
        View.HashKv keys = view.hashKv(0);
        Point point = new Point(view.appliedIndex(), view.revision(), timeMs);
        return keys.error() != null
                ? Optional.empty()
                : Optional.of(new StateHash(point, keys.compactRevision(), keys.hash(), tableHash(view)));
    }

    /** This text is part of the format, so it does not depend on the names of any class. */
    private static long tableHash(View view) {
        CRC32C crc = new CRC32C();
        for (View.LeaseInfo lease : view.leases()) {
            add(
                    crc,
                    "lease",
                    lease.leaseId(),
                    lease.grantedTtlSeconds(),
                    lease.remainingTtlSeconds(),
                    lease.keys().size());
        }
        view.alarms().stream()
                .map(alarm -> alarm.memberId() + " " + alarm.kind().ordinal())
                .sorted()
                .forEach(alarm -> add(crc, "alarm", alarm));
        AuthState auth = view.authState();
        add(crc, "auth", auth.isEnabled(), auth.revision());
        for (AuthUser user : auth.users()) {
            add(crc, "user", user.name(), hex(user.password()), user.hasNoPassword(), String.join(",", user.roles()));
        }
        for (AuthRole role : auth.roles()) {
            add(crc, "role", role.name());
            for (Permission permission : role.permissions()) {
                add(
                        crc,
                        "permission",
                        permission.kind().ordinal(),
                        hex(permission.keys().key()),
                        hex(permission.keys().end()));
            }
        }
        return crc.getValue();
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static void add(CRC32C crc, Object... words) {
        for (Object word : words) {
            crc.update((word + "\n").getBytes(UTF_8));
        }
    }

    ByteBuffer encode() {
        return ByteBuffer.allocate(SIZE_BYTES)
                .putLong(compactRevision)
                .putInt(keyHash)
                .putLong(tableHash)
                .flip();
    }

    static StateHash decode(String name, Point point, ByteBuffer bytes) throws DamagedBackupException {
        if (bytes.remaining() != SIZE_BYTES) {
            throw new DamagedBackupException(name, "contains no hash");
        }
        return new StateHash(point, bytes.getLong(), bytes.getInt(), bytes.getLong());
    }
}
