package dev.binnacle.store.mvcc;

/**
 * Limits of the key space.
 *
 * @param responseSizeBytesMax memory for the keys and values of one response
 * @param partSizeBytes memory for the keys and values that a response reads at once; it reads the others in parts,
 *     while it is sent
 * @param hashedSizeBytesMax size of the store up to which a compaction reads all values for etcd's compaction hash
 */
public record StoreConfig(long responseSizeBytesMax, long partSizeBytes, long hashedSizeBytesMax) {
    /** A store of this size is hashed in a fraction of a second. */
    public static final long SMALL_STORE_BYTES = 16L << 20;

    public static final StoreConfig DEFAULT = new StoreConfig(Long.MAX_VALUE);

    public StoreConfig(long responseSizeBytesMax) {
        this(responseSizeBytesMax, SMALL_STORE_BYTES);
    }

    /** Reads every response at once. */
    public StoreConfig(long responseSizeBytesMax, long hashedSizeBytesMax) {
        this(responseSizeBytesMax, Long.MAX_VALUE, hashedSizeBytesMax);
    }
}
