package dev.binnacle.store.mvcc;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;

/**
 * Counts the memory that the keys and values of one response take. Once it is exceeded, nothing more is read for the
 * response, but all writes of its command still take effect. So members with different limits have the same state.
 */
final class ResponseBudget {
    private long remainingBytes;

    ResponseBudget(long sizeBytes) {
        this.remainingBytes = sizeBytes;
    }

    /** Returns whether the response may contain the key. */
    boolean add(MvccKeyValue kv) {
        remainingBytes -= Result.sizeBytes(kv);
        return !isExceeded();
    }

    /** A number of keys that exceeds the budget, whatever their size. */
    long excessiveKeyCount() {
        return Math.max(0, remainingBytes) / Result.KEY_OVERHEAD_BYTES + 1;
    }

    boolean isExceeded() {
        return remainingBytes < 0;
    }

    /** The result, or an error if it is incomplete. */
    Result check(Result result) {
        return isExceeded() ? new Result.Refused(StoreError.RESPONSE_TOO_LARGE) : result;
    }
}
