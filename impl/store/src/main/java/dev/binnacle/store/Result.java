package dev.binnacle.store;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a command or a read. */
public sealed interface Result {
    /** The objects of a key in a result and in its message. */
    int KEY_OVERHEAD_BYTES = 200;

    /** The memory that one key takes in a result. */
    static long sizeBytes(MvccKeyValue kv) {
        return (long) KEY_OVERHEAD_BYTES + kv.key().length + kv.value().length;
    }

    private static long sizeBytes(List<MvccKeyValue> kvs, @Nullable StoredKeys stored) {
        if (stored != null) {
            return stored.heapBytes();
        }
        long sizeBytes = 0;
        for (MvccKeyValue kv : kvs) {
            sizeBytes += sizeBytes(kv);
        }
        return sizeBytes;
    }

    /** The memory that the keys of this result take. */
    default long sizeBytes() {
        return 0;
    }

    /** Whether some keys of this result are {@link StoredKeys}, which are still to be read. */
    default boolean hasStoredKeys() {
        return false;
    }

    /**
     * @param previous state of the key before the put, if requested and present
     * @param storedPrevious in place of {@code previous}, if earlier operations of the transaction have large results
     */
    record Put(@Nullable MvccKeyValue previous, @Nullable StoredKeys storedPrevious) implements Result {
        public Put(@Nullable MvccKeyValue previous) {
            this(previous, null);
        }

        @Override
        public long sizeBytes() {
            if (storedPrevious != null) {
                return storedPrevious.heapBytes();
            }
            return previous == null ? 0 : Result.sizeBytes(previous);
        }

        @Override
        public boolean hasStoredKeys() {
            return storedPrevious != null;
        }
    }

    /**
     * @param previous states of the deleted keys, if requested
     * @param storedPrevious in place of {@code previous}, which is then empty, if the result is large
     */
    record DeleteRange(
            long deletedCount,
            List<MvccKeyValue> previous,
            @Nullable StoredKeys storedPrevious) implements Result {
        public DeleteRange(long deletedCount, List<MvccKeyValue> previous) {
            this(deletedCount, previous, null);
        }

        @Override
        public boolean hasStoredKeys() {
            return storedPrevious != null;
        }

        @Override
        public long sizeBytes() {
            return Result.sizeBytes(previous, storedPrevious);
        }
    }

    /**
     * @param storedKvs in place of {@code kvs}, which is then empty, if the result is large and comes from a command or
     *     from a view that reads in parts
     * @param hasMore whether the limit left out keys
     * @param count number of keys in the range at that revision, regardless of limit and revision bounds
     */
    record Range(List<MvccKeyValue> kvs, @Nullable StoredKeys storedKvs, boolean hasMore, long count)
            implements Result {
        public Range(List<MvccKeyValue> kvs, boolean hasMore, long count) {
            this(kvs, null, hasMore, count);
        }

        @Override
        public boolean hasStoredKeys() {
            return storedKvs != null;
        }

        @Override
        public long sizeBytes() {
            return Result.sizeBytes(kvs, storedKvs);
        }
    }

    /** @param responses one per operation of the executed branch */
    record Txn(boolean succeeded, List<ResponseOp> responses) implements Result {
        @Override
        public boolean hasStoredKeys() {
            for (ResponseOp response : responses) {
                if (response.result().hasStoredKeys()) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public long sizeBytes() {
            long sizeBytes = 0;
            for (ResponseOp response : responses) {
                sizeBytes += response.result().sizeBytes();
            }
            return sizeBytes;
        }
    }

    /**
     * The result of one operation (etcd {@code ResponseOp}) and the store revision after it, which is the revision in
     * its header. A nested transaction has revision 0.
     */
    record ResponseOp(long revision, Result result) {}

    /** The granted lease. */
    record LeaseGrant(long leaseId, long ttlSeconds) implements Result {}

    /** The alarms that the command changed, as etcd returns them. */
    record Alarms(List<Alarm> alarms) implements Result {
        public Alarms {
            alarms = List.copyOf(alarms);
        }
    }

    /**
     * @param token to be sent with later requests of the user
     * @param passwordId of the password with which the user has logged in
     */
    record Token(String user, String token, String passwordId) implements Result {}

    /** Success without a value. */
    record Done() implements Result {}

    /** The command was refused and changed nothing. */
    record Refused(StoreError error) implements Result {}
}
