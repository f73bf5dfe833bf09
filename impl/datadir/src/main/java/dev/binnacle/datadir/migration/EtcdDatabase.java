package dev.binnacle.datadir.migration;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.backend.bolt.EtcdFormat;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The contents of a database file in the buckets of etcd. Exceptions describe the file as "it". */
public final class EtcdDatabase implements AutoCloseable {
    /**
     * A key in the bucket {@code meta} with pairs of a member id (8 bytes) and its generation (4). A return writes it
     * if a member was healed. etcd ignores it, and copies it to new members with the database.
     */
    static final String GENERATIONS_KEY = "binnacleGenerationsV1";

    private static final int RECORDS_PER_COMMIT = 1000;
    private static final int TOMBSTONE_KEY_BYTES = 18;
    private static final byte[] NO_BYTES = {};

    private final BucketSource source;
    private final Map<String, byte[]> meta = new HashMap<>();

    /** What was copied. */
    public record CopiedRecords(long count, long lastRevision) {}

    /** Closes {@code source} with this object, or if it cannot be read. */
    public EtcdDatabase(BucketSource source) throws IOException {
        this.source = source;
        try {
            source.forEach(Table.META.bucket(), (key, value) -> meta.put(EtcdRecordCodec.text(key), value));
        } catch (IOException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    /** Index of the last log entry that the database has; 0 if it has none. */
    public long appliedIndex() {
        return number("consistent_index");
    }

    /** Term of that entry; 0 if the file does not have it, as before etcd 3.5. */
    public long appliedTerm() {
        return number("term");
    }

    BucketSource source() {
        return source;
    }

    /** Of the newest compaction that was begun; 0 if there was none. */
    public long compactRevision() {
        byte[] revision = meta.getOrDefault("scheduledCompactRev", meta.get("finishedCompactRev"));
        return revision == null ? 0 : EtcdRecordCodec.mainRevision(revision);
    }

    /** By member id; see {@link #GENERATIONS_KEY}. */
    Map<Long, Integer> generations() {
        Map<Long, Integer> generations = new HashMap<>();
        ByteBuffer pairs = ByteBuffer.wrap(meta.getOrDefault(GENERATIONS_KEY, NO_BYTES));
        while (pairs.hasRemaining()) {
            generations.put(pairs.getLong(), pairs.getInt());
        }
        return generations;
    }

    private long number(String name) {
        byte[] value = meta.get(name);
        return value == null || value.length != Long.BYTES
                ? 0
                : ByteBuffer.wrap(value).getLong();
    }

    /** The version of the cluster, or an empty text if it has none yet. */
    String clusterVersion() throws IOException {
        String[] version = {""};
        source.forEach(Table.CLUSTER.bucket(), (key, value) -> {
            if (EtcdRecordCodec.text(key).equals("clusterVersion")) {
                version[0] = EtcdRecordCodec.text(value);
            }
        });
        return version[0];
    }

    boolean hasAuthentication() throws IOException {
        boolean[] isEnabled = {false};
        source.forEach(Table.AUTH.bucket(), (key, value) -> {
            if (EtcdRecordCodec.text(key).equals("authEnabled")) {
                isEnabled[0] = value.length == 1 && value[0] == 1;
            }
        });
        return isEnabled[0];
    }

    List<Alarm> alarms() throws IOException {
        List<Alarm> alarms = new ArrayList<>();
        source.forEach(Table.ALARM.bucket(), (key, value) -> alarms.add(EtcdRecordCodec.alarm(key)));
        return alarms;
    }

    /** Checks that this release knows the format of the file. */
    public void requireKnownFormat() throws IOException {
        EtcdFormat.requireKnown(source);
    }

    /** Adds the stored members to {@code members}. */
    void loadMembers(EtcdMembers members) throws IOException {
        source.forEach(Table.MEMBERS.bucket(), (key, value) -> {
            JsonObject json = EtcdMembers.json(ByteString.copyFrom(value));
            members.load(EtcdRecordCodec.memberId(key), json, json);
        });
        source.forEach(
                Table.MEMBERS_REMOVED.bucket(), (key, value) -> members.loadRemoved(EtcdRecordCodec.memberId(key)));
    }

    /** Copies the version of the cluster and the target of a downgrade. */
    void copyClusterTo(StorageBackend target) throws IOException {
        source.forEach(Table.CLUSTER.bucket(), (key, value) -> {
            if (!isCancelledDowngrade(key, value)) {
                target.put(Table.CLUSTER, key, value);
            }
        });
    }

    private static boolean isCancelledDowngrade(byte[] key, byte[] value) {
        return EtcdRecordCodec.text(key).equals("downgrade")
                && !Boolean.parseBoolean(EtcdMembers.text(EtcdMembers.json(ByteString.copyFrom(value)), "enabled"));
    }

    /**
     * Copies the keys with their history, leases, alarms, users, roles and compactions, but nothing about the cluster.
     */
    public CopiedRecords copyTo(StorageBackend target) throws IOException {
        CopiedRecords copied = copyRecords(target);
        for (Table table : List.of(Table.LEASE, Table.ALARM, Table.AUTH, Table.AUTH_USERS, Table.AUTH_ROLES)) {
            source.forEach(table.bucket(), (key, value) -> target.put(table, key, value));
        }
        meta.forEach((name, value) -> {
            if (name.endsWith("CompactRev")) { // other keys describe the old log
                target.put(Table.META, EtcdRecordCodec.text(name), value);
            }
        });
        return copied;
    }

    private CopiedRecords copyRecords(StorageBackend target) throws IOException {
        long[] count = {0};
        long[] lastRevision = {1};
        source.forEach(EtcdRecordCodec.RECORDS, (key, value) -> {
            MvccKeyValue record = recordOf(key, value);
            target.append(record.modRevision(), subRevisionOf(key), record);
            lastRevision[0] = record.modRevision();
            if (++count[0] % RECORDS_PER_COMMIT == 0) {
                target.markApplied(0, 0);
            }
        });
        return new CopiedRecords(count[0], lastRevision[0]);
    }

    /** Decodes an entry of the bucket with the records. */
    public static MvccKeyValue recordOf(byte[] key, byte[] value) throws IOException {
        if (key.length < TOMBSTONE_KEY_BYTES - 1 || key.length > TOMBSTONE_KEY_BYTES) {
            throw new IOException("it contains a record with a key of " + key.length + " bytes");
        }
        return toKeyValue(EtcdRecordCodec.mainRevision(key), key.length == TOMBSTONE_KEY_BYTES, value);
    }

    public static int subRevisionOf(byte[] key) {
        return Math.toIntExact(ByteBuffer.wrap(key).getLong(Long.BYTES + 1));
    }

    private static MvccKeyValue toKeyValue(long main, boolean isTombstone, byte[] value) throws IOException {
        KeyValue stored;
        try {
            stored = KeyValue.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("the record of revision " + main + " is damaged: " + e.getMessage(), e);
        }
        byte[] key = stored.getKey().toByteArray();
        if (isTombstone || key.length == 0) {
            return new MvccKeyValue(key, 0, main, 0, NO_BYTES, 0);
        }
        if (stored.getModRevision() != main) {
            throw new IOException("the record of revision " + main + " has the revision " + stored.getModRevision());
        }
        return new MvccKeyValue(
                key,
                stored.getCreateRevision(),
                main,
                stored.getVersion(),
                stored.getValue().toByteArray(),
                stored.getLease());
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
