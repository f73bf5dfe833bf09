package dev.binnacle.store.mvcc;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;

/**
 * Counts the memory that the keys and values of one response take. Once it is exceeded, nothing more is read for the response, but all writes of its
 * command still take effect. So members with different limits have the same state.
 */
final class ResponseBudget {
    /** The objects of a key in the response and in its message. */
    static final int OVERHEAD_BYTES = 200;

    private long remainingBytes;

    ResponseBudget(long sizeBytes) {
        this.remainingBytes = sizeBytes;
    }

    /** Returns whether the response may contain the key. */
    boolean add(MvccKeyValue kv) {
        remainingBytes -= (long) OVERHEAD_BYTES + kv.key().length + kv.value().length;
        return !isExceeded();
    }

    boolean isExceeded() {
        return remainingBytes < 0;
    }

    /** The result, or an error if it is incomplete. */
    Result check(Result result) {
        return isExceeded() ? new Result.Refused(StoreError.RESPONSE_TOO_LARGE) : result;
    }
}
