package dev.binnacle.store.storage;

import dev.binnacle.store.MvccKeyValue;
import java.util.Arrays;

/**
 * A record whose key and value are parts of arrays that its reader may use again for the next one. A pass over all
 * records would otherwise spend much of its time on copies. A tombstone has {@code version} 0.
 */
public record LentRecord(
        byte[] keyBytes,
        int keyOffset,
        int keySizeBytes,
        byte[] valueBytes,
        int valueOffset,
        int valueSizeBytes,
        long createRevision,
        long modRevision,
        long version,
        long lease) {
    public static LentRecord of(MvccKeyValue record) {
        return new LentRecord(
                record.key(),
                0,
                record.key().length,
                record.value(),
                0,
                record.value().length,
                record.createRevision(),
                record.modRevision(),
                record.version(),
                record.lease());
    }

    /** A copy, which stays valid. */
    public byte[] key() {
        return Arrays.copyOfRange(keyBytes, keyOffset, keyOffset + keySizeBytes);
    }

    /** See {@link RecordHead#isTombstone}. */
    public boolean isTombstone() {
        return RecordHead.isTombstone(keySizeBytes, version);
    }
}
