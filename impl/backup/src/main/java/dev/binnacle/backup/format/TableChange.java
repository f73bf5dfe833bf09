package dev.binnacle.backup.format;

import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of a lease, an alarm, a user, a role or the compacted revision, in the encoding of etcd's buckets.
 *
 * @param index of the log entry that made it
 * @param revision of the store after that entry
 * @param value null if the entry is deleted
 */
public record TableChange(long index, long revision, Table table, byte[] key, byte @Nullable [] value) {
    /** The key in {@link Table#META} of the revision that the last compaction has asked for. */
    public static final String COMPACTION = "scheduledCompactRev";

    /** The tables of a backup. Those about members stay out, because a restored cluster has others. */
    public static final List<Table> TABLES =
            List.of(Table.META, Table.LEASE, Table.ALARM, Table.AUTH, Table.AUTH_USERS, Table.AUTH_ROLES);

    /** Whether a base has this entry. */
    public static boolean isInBase(Table table, byte[] key) {
        return table == Table.META ? EtcdRecordCodec.text(key).endsWith("CompactRev") : TABLES.contains(table);
    }

    /** Whether changes have this entry. Each member finishes a compaction at its own time, so they lack that. */
    public static boolean isInChanges(Table table, byte[] key) {
        return table == Table.META ? EtcdRecordCodec.text(key).equals(COMPACTION) : TABLES.contains(table);
    }

    public static TableChange ofCompaction(long index, long revision, long compactRevision) {
        return new TableChange(
                index,
                revision,
                Table.META,
                EtcdRecordCodec.text(COMPACTION),
                EtcdRecordCodec.revisionKey(compactRevision, 0, false));
    }

    public int sizeBytes() {
        return key.length + (value == null ? 0 : value.length);
    }
}
