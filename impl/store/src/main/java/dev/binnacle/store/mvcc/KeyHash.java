package dev.binnacle.store.mvcc;

import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.RecordHead;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Computes etcd's HashKV, which must be identical on all members: a checksum of the stored bytes of all records up to a
 * revision, in order. Of the records through the compact revision it includes only those that a compaction at the
 * hashed revision would keep, so that the result does not depend on the progress of a compaction.
 */
final class KeyHash {
    /** The processor computes the checksum of a long array much more quickly than that of its parts. */
    private static final int PENDING_BYTES = 16 << 10;

    private final CRC32C crc = new CRC32C();
    private final long revision;
    private final long compactRevision;
    private final KeptRecords kept;
    private ByteBuffer pending = ByteBuffer.allocate(PENDING_BYTES);

    /** @param tree is asked about a record when that is added */
    KeyHash(KeyTree<KeyHistory> tree, long revision, long compactRevision) {
        this.revision = revision;
        this.compactRevision = compactRevision;
        boolean[] hasLiveKey = {false};
        tree.visitFrom(new byte[0], (key, history) -> {
            int index = history.indexAt(revision);
            hasLiveKey[0] = index >= 0 && !history.isDeleteAt(index);
            return !hasLiveKey[0];
        });
        // If no key exists, etcd includes the records that its compaction has kept.
        this.kept = new KeptRecords(tree, compactRevision, hasLiveKey[0] ? revision : compactRevision);
        byte[] bucket = EtcdRecordCodec.text("key");
        crc.update(bucket, 0, bucket.length);
    }

    /** Which records through the compact revision count. */
    KeptRecords kept() {
        return kept;
    }

    void add(long main, int sub, KeyValueSlice record) {
        RecordHead head = RecordHead.of(record);
        if (main > revision || (main <= compactRevision && !kept.contains(main, sub, record.key()))) {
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
}
