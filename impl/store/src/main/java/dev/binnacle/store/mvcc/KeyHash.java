package dev.binnacle.store.mvcc;

import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.RecordHead;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Computes etcd's HashKV, which must be identical on all members: a checksum of the stored bytes of all records up to a
 * revision, in order. Of the records through the compact revision it includes only those that a compaction at the
 * hashed revision would keep, so that the result does not depend on the progress of a compaction.
 */
final class KeyHash {
    /** The processor computes the checksum of a long array much more quickly than that of its parts. */
    private static final int PENDING_BYTES = 16 << 10;

    private final CRC32C crc = new CRC32C();
    private final KeyTree<KeyHistory> tree;
    private final long revision;
    private final long compactRevision;
    private final boolean hasNoLiveKey;
    private ByteBuffer pending = ByteBuffer.allocate(PENDING_BYTES);

    /** @param tree is asked about a record when that is added */
    KeyHash(KeyTree<KeyHistory> tree, long revision, long compactRevision) {
        this.tree = tree;
        this.revision = revision;
        this.compactRevision = compactRevision;
        boolean[] hasLiveKey = {false};
        tree.visitFrom(new byte[0], (key, history) -> {
            int index = history.indexAt(revision);
            hasLiveKey[0] = index >= 0 && !history.isDeleteAt(index);
            return !hasLiveKey[0];
        });
        this.hasNoLiveKey = !hasLiveKey[0];
        byte[] bucket = EtcdRecordCodec.text("key");
        crc.update(bucket, 0, bucket.length);
    }

    void add(long main, int sub, KeyValueSlice record) {
        RecordHead head = RecordHead.of(record);
        if (main > revision || (main == compactRevision && head.isTombstone())) {
            return;
        }
        // If no key exists, etcd includes the records that its compaction has kept.
        long keptAt = hasNoLiveKey ? compactRevision : revision;
        if (main <= compactRevision && !isLiveAt(tree.get(record.key()), keptAt, main, sub)) {
            return;
        }
        int sizeBytesMax = EtcdRecordCodec.REVISION_KEY_BYTES_MAX + EtcdRecordCodec.keyValueSizeBytes(head);
        if (pending.remaining() < sizeBytesMax) {
            addPending();
            pending = pending.capacity() < sizeBytesMax ? ByteBuffer.allocate(sizeBytesMax) : pending;
        }
        EtcdRecordCodec.putRevisionKey(main, sub, head.isTombstone(), pending);
        EtcdRecordCodec.putKeyValue(record, pending);
    }

    private void addPending() {
        crc.update(pending.array(), 0, pending.position());
        pending.clear();
    }

    int value() {
        addPending();
        return (int) crc.getValue();
    }

    private static boolean isLiveAt(@Nullable KeyHistory history, long at, long main, int sub) {
        int index = history == null ? -1 : history.indexAt(at);
        return history != null
                && index >= 0
                && !history.isDeleteAt(index)
                && history.mainOf(index) == main
                && history.subOf(index) == sub;
    }
}
