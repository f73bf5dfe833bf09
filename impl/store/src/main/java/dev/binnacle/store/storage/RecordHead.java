package dev.binnacle.store.storage;

import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.MvccKeyValue;

/** A record without its value. A tombstone has {@code version} 0. */
public record RecordHead(
        byte[] key, long createRevision, long modRevision, long version, int valueSizeBytes, long lease) {
    public static RecordHead of(MvccKeyValue record) {
        return new RecordHead(
                record.key(),
                record.createRevision(),
                record.modRevision(),
                record.version(),
                record.value().length,
                record.lease());
    }

    public static RecordHead of(KeyValueSlice record) {
        return new RecordHead(
                record.key(),
                record.createRevision(),
                record.modRevision(),
                record.version(),
                record.value().remaining(),
                record.lease());
    }

    /** A record with an empty key is no tombstone: it only raises the store's revision. */
    public boolean isTombstone() {
        return isTombstone(key.length, version);
    }

    static boolean isTombstone(int keySizeBytes, long version) {
        return version == 0 && keySizeBytes > 0;
    }

    /** The size of the record as the message {@code mvccpb.KeyValue}, which omits empty fields. */
    public int messageSizeBytes() {
        return messageSizeBytes(key.length, createRevision, modRevision, version, valueSizeBytes, lease);
    }

    static int messageSizeBytes(
            int keySizeBytes, long createRevision, long modRevision, long version, int valueSizeBytes, long lease) {
        return bytesFieldSize(keySizeBytes)
                + numberFieldSize(createRevision)
                + numberFieldSize(modRevision)
                + numberFieldSize(version)
                + bytesFieldSize(valueSizeBytes)
                + numberFieldSize(lease);
    }

    private static int bytesFieldSize(int sizeBytes) {
        return numberFieldSize(sizeBytes) + sizeBytes;
    }

    /** A tag of one byte, and seven bits of the number in each further byte. */
    private static int numberFieldSize(long number) {
        return number == 0 ? 0 : 1 + (Long.SIZE - Long.numberOfLeadingZeros(number) + 6) / 7;
    }
}
