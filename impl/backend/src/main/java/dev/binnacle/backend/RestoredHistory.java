package dev.binnacle.backend;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Identifies the history of a restored database. It is a hash of the contents, so that members agree on it
 * without communication if, and only if, they were restored to the same state.
 */
public final class RestoredHistory {
    private static final List<Table> TABLES = List.of(Table.LEASE, Table.AUTH_USERS, Table.AUTH_ROLES);

    private RestoredHistory() {}

    /** Whether a client has ever changed the database. */
    static boolean hasContents(StorageBackend backend) {
        AtomicBoolean isFound = new AtomicBoolean();
        backend.scan(0, Long.MAX_VALUE, (main, sub, record) -> isFound.getAndSet(true));
        TABLES.forEach(table -> backend.forEach(table, (key, value) -> isFound.set(true)));
        return isFound.get();
    }

    /**
     * Never 0. Only the current version of each key counts, because two copies of one state may differ in how far their
     * compaction has come. The position in the log counts, because the logs of the members must match there.
     */
    public static long of(StorageBackend backend) {
        View view = KeySpace.open(backend, StoreConfig.DEFAULT).view();
        MessageDigest digest = newDigest();
        for (long number : new long[] {
            backend.appliedIndex(),
            backend.appliedTerm(),
            view.revision(),
            view.authState().revision()
        }) {
            add(digest, number);
        }
        backend.scan(0, Long.MAX_VALUE, (main, sub, record) -> {
            if (record.version() > 0 && isCurrent(view, record.key(), main)) {
                add(digest, main);
                add(digest, record.key().length);
                digest.update(record.key());
                digest.update(record.value());
            }
            return true;
        });
        TABLES.forEach(table -> backend.forEach(table, (key, value) -> digest.update(key)));
        if (RestoredRevision.isProvisional(backend)) {
            add(digest, 1); // a release that cannot raise the revision computes another restore id, and is refused
        }
        return ByteBuffer.wrap(digest.digest()).getLong() | 1;
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java runtime has SHA-1", e);
        }
    }

    private static boolean isCurrent(View view, byte[] key, long revision) {
        MvccKeyValue current = view.indexedAt(key, view.revision());
        return current != null && current.modRevision() == revision;
    }

    private static void add(MessageDigest digest, long number) {
        digest.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }
}
