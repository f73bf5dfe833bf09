package dev.binnacle.store.mvcc;

/**
 * Limits of the key space.
 *
 * @param learnersMax maximum number of learners (etcd {@code --max-learners}); must be identical on all members
 * @param responseSizeBytesMax memory for the keys and values of one response
 */
public record StoreConfig(int learnersMax, long responseSizeBytesMax) {
    public static final StoreConfig DEFAULT = new StoreConfig(1);

    public StoreConfig(int learnersMax) {
        this(learnersMax, Long.MAX_VALUE);
    }
}
