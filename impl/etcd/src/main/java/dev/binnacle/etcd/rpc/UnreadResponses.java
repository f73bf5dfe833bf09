package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.store.Result;
import java.util.function.Consumer;

/** The memory of the responses of one call, from their creation until they have left this member. Thread-safe. */
public final class UnreadResponses {
    /** A smaller response takes about as much memory as its refusal. */
    static final int COUNTED_BYTES_MIN = 1 << 10;

    /** The conversion to JSON takes about five times the size of a message. */
    private static final int JSON_FACTOR = 5;

    private static final long SPARE_BYTES_MAX = 8L << 20;

    private final ClientMemory share;
    private final Reservation reservation;
    private final int factor;

    /** @param beforeReset runs if the call ends because its client does not read */
    UnreadResponses(ClientMemory memory, TransportCall<?, ?> call, Runnable beforeReset) {
        CallOrigin origin = call.origin();
        this.share = memory;
        this.factor = origin.isJson() ? JSON_FACTOR : 1;
        this.reservation = memory.newReservation(origin.connection(), origin.eventLoop(), () -> {
                    beforeReset.run();
                    origin.eventLoop().execute(() -> call.reset(Refusal.RESPONSE_NOT_READ.reset())); // after the status
                })
                .excusedWhile(call::isClientReading);
    }

    /** Counts a response that exists already, in place of what was reserved for it. */
    boolean tryCount(long sizeBytes) {
        long countedBytes = sizeBytes < COUNTED_BYTES_MIN ? 0 : factor * sizeBytes;
        reservation.trimTo(countedBytes);
        return reservation.tryAddUsed(Math.max(0, countedBytes - reservation.sizeBytes()));
    }

    /** Whether a response would probably have to wait. */
    public boolean expectsWait() {
        return share.hasWaiters() && reservation.sizeBytes() == 0;
    }

    /** The memory that a response may take only to be quicker. It is 0 if others may need it. */
    public long spareBytes() {
        return share.isScarce() || share.hasWaiters() ? 0 : Math.min(SPARE_BYTES_MAX, share.sizeBytesMax() / 8);
    }

    /** What {@link #tryReserve} needs for the result. The positions of stored keys are not converted to JSON. */
    long sizeOf(Result result) {
        return result.hasStoredKeys() ? result.sizeBytes() / factor : result.sizeBytes();
    }

    /**
     * Reserves {@code sizeBytes} in all. If that fails, the call holds nothing, so that calls that wait for memory do
     * not wait for each other.
     */
    public boolean tryReserve(long sizeBytes) {
        boolean isReserved = sizeBytes < COUNTED_BYTES_MIN
                || reservation.tryAdd(Math.max(0, factor * sizeBytes - reservation.sizeBytes()));
        if (!isReserved) {
            release();
        }
        return isReserved;
    }

    /** Follows a failed {@link #tryReserve}; see {@link Reservation#await}. */
    public void await(long sizeBytes, Consumer<Boolean> onEnd) {
        reservation.await(factor * sizeBytes, onEnd);
    }

    public Reservation reservation() {
        return reservation;
    }

    public void release() {
        reservation.release();
    }
}
