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
    private long atOnceBytes;
    private long spareBytes;

    /**
     * @param atOnceBytes the keys that are read at once; of further ones the response holds only the positions
     * @param spareBytes beyond {@code sizeBytes}, for records that would otherwise be read twice
     */
    ResponseBudget(long sizeBytes, long atOnceBytes, long spareBytes) {
        this.remainingBytes = sizeBytes;
        this.atOnceBytes = atOnceBytes;
        this.spareBytes = spareBytes;
    }

    /** Returns whether the keys are too large to be read at once. It has then counted their positions. */
    boolean tryDefer(RecordList keys) {
        boolean defers = keys.recordBytes() > Math.max(0, atOnceBytes);
        remainingBytes -= defers ? keys.positionBytes() : 0;
        return defers;
    }

    /** Returns whether the list may hold its records. It has then counted them. */
    boolean tryHold(RecordList keys) {
        boolean fits = keys.recordBytes() <= spareBytes;
        spareBytes -= fits ? keys.recordBytes() : 0;
        return fits;
    }

    /** Whether the keys that were read at once have left room for another one, whatever its size. */
    boolean mayReadAtOnce() {
        return atOnceBytes > 0;
    }

    /** Returns whether the response may contain the key. */
    boolean add(MvccKeyValue kv) {
        remainingBytes -= Result.sizeBytes(kv);
        atOnceBytes -= Result.sizeBytes(kv);
        return !isExceeded();
    }

    long remainingBytes() {
        return Math.max(0, remainingBytes);
    }

    void exceed() {
        remainingBytes = -1;
    }

    boolean isExceeded() {
        return remainingBytes < 0;
    }

    /** The result, or an error if it is incomplete. */
    Result check(Result result) {
        return isExceeded() ? new Result.Refused(StoreError.RESPONSE_TOO_LARGE) : result;
    }
}
