package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.LentRecord;
import dev.binnacle.store.storage.StorageBackend.PartVisitor;
import java.util.zip.CRC32C;

/**
 * Computes etcd's HashKV, which must be identical on all members: a checksum of the stored bytes of all records up to a
 * revision, in order. Of the records through the compact revision it includes only those that a compaction at the
 * hashed revision would keep, so that the result does not depend on the progress of a compaction.
 *
 * <p>The records go into {@link Part}s, which different threads may fill. One thread appends these in their order.
 */
final class KeyHash {
    /** The processor computes the checksum of a long array much more quickly than that of its pieces. */
    private static final int PENDING_BYTES = 16 << 10;

    private final long revision;
    private final long compactRevision;
    private final KeptRecords kept;
    private int value;
    private long keptFingerprints;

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
        CRC32C bucket = new CRC32C();
        bucket.update(EtcdRecordCodec.text(EtcdRecordCodec.RECORDS));
        this.value = (int) bucket.getValue();
    }

    /** See {@link KeptRecords#survey}. */
    void surveyIndex() {
        kept.survey();
    }

    Part newPart() {
        return new Part();
    }

    /** Adds the next records. The part must not be used afterwards. */
    void append(Part part) {
        part.addPending();
        value = Crc32cJoin.of(value, (int) part.crc.getValue(), part.hashedBytes);
        keptFingerprints += part.keptFingerprints;
    }

    /** After the last part: false if the backend had other records than {@link #surveyIndex} let it expect. */
    boolean isRight() {
        return kept.wasRight(keptFingerprints);
    }

    int value() {
        return value;
    }

    /** Consecutive records. */
    final class Part implements PartVisitor {
        private final CRC32C crc = new CRC32C();
        private byte[] pending = new byte[pendingBytes()];
        private int pendingBytes;
        private long hashedBytes;
        private long keptFingerprints;
        private long work;

        @Override
        public void visit(long main, int sub, LentRecord record) {
            work += KeyReader.workOfRead(record.valueSizeBytes());
            if (main > revision) {
                return;
            }
            if (main <= compactRevision) {
                if (!kept.contains(main, sub, record)) {
                    return;
                }
                keptFingerprints += KeptRecords.fingerprintOf(main, sub);
            }
            add(main, sub, record);
        }

        private void add(long main, int sub, LentRecord record) {
            int valueBytes = EtcdRecordCodec.valueSizeBytes(record);
            boolean copiesValue = valueBytes < pendingBytes() / 8;
            reserve(EtcdRecordCodec.REVISION_KEY_BYTES_MAX
                    + EtcdRecordCodec.FIELDS_BYTES_MAX
                    + record.keySizeBytes()
                    + (copiesValue ? valueBytes : 0));
            pendingBytes = EtcdRecordCodec.putRevisionKey(main, sub, record.isTombstone(), pending, pendingBytes);
            if (copiesValue) {
                pendingBytes = EtcdRecordCodec.putKeyValue(record, pending, pendingBytes);
            } else {
                pendingBytes = EtcdRecordCodec.putBeforeValue(record, pending, pendingBytes);
                addPending();
                hash(record.valueBytes(), record.valueOffset(), valueBytes);
                pendingBytes = EtcdRecordCodec.putAfterValue(record, pending, 0);
            }
        }

        private void reserve(int sizeBytes) {
            if (pending.length - pendingBytes < sizeBytes) {
                addPending();
                pending = pending.length < sizeBytes ? new byte[sizeBytes] : pending;
            }
        }

        private void addPending() {
            hash(pending, 0, pendingBytes);
            pendingBytes = 0;
        }

        private void hash(byte[] bytes, int offset, int sizeBytes) {
            crc.update(bytes, offset, sizeBytes);
            hashedBytes += sizeBytes;
        }

        /** What the read of the records has cost, in the unit of {@link View#metered}. */
        int work() {
            return Math.clamp(work, 0, Integer.MAX_VALUE);
        }
    }

    private static int pendingBytes() {
        return FixedSizes.choose(PENDING_BYTES, 128);
    }
}
