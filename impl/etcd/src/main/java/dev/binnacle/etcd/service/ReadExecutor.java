package dev.binnacle.etcd.service;

import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.rpc.UnreadResponses;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import io.grpc.Status;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Decides where a read runs. It begins on the event loop if it looks small, and otherwise in a pool. Both give it only
 * a slice of work and an eighth of the memory for a response. A read that needs more begins again on a thread for large
 * reads, so it delays no small one. Connections take turns, and a read ends when its client has gone.
 */
public final class ReadExecutor implements AutoCloseable, Executor {
    private static final int THREADS = 2;

    private static final long SMALL_LIMIT_MAX = 100;

    /** In the units of {@link View#metered}: 512 small records. */
    private static final long EVENT_LOOP_WORK_MAX = 1 << 14;

    private static final long POOL_WORK_MAX = 1 << 17;

    private final FairPool pool;
    private final FairPool largeReads;
    private final FairPool hashes;

    public ReadExecutor(ServiceEnvironment environment) {
        this.pool = new FairPool(environment, "etcd-read", THREADS);
        this.largeReads = new FairPool(environment, "etcd-large-read", 1);
        this.hashes = new FairPool(environment, "etcd-hash", 1);
    }

    /** A read that can be repeated. */
    @FunctionalInterface
    public interface ViewReader {
        /** @param limit must be applied to the view that is read */
        StoreResponse read(UnaryOperator<View> limit);
    }

    public void run(RangeQuery query, UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        run(isSmall(query), call, reader, next);
    }

    public void run(TxnOp.Txn txn, UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        run(areSmall(txn.success()) && areSmall(txn.failure()), call, reader, next);
    }

    private void run(boolean isSmall, UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        if (isSmall) {
            read(EVENT_LOOP_WORK_MAX, call, reader, next);
        } else {
            pool.run(call, () -> read(POOL_WORK_MAX, call, reader, next));
        }
    }

    private void read(long workMax, UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        long expectedBytes = call.memory().expectsWait() ? expectedBytes(workMax, call, reader) : 0;
        if (!call.memory().tryReserve(expectedBytes)) {
            readWithMemory(expectedBytes, workMax, call, reader, next);
            return;
        }
        long spareBytes = call.memory().spareBytes();
        StoreResponse response = readWithin(
                workMax,
                call.memory(),
                limit -> reader.read(view -> limit.apply(view).inParts(spareBytes)));
        long sizeBytes = call.sizeOf(response.result());
        if (isTooLarge(response) && workMax == EVENT_LOOP_WORK_MAX) {
            pool.run(call, () -> read(POOL_WORK_MAX, call, reader, next));
        } else if (isTooLarge(response) && workMax == POOL_WORK_MAX) {
            readAlone(call, reader, next);
        } else if (call.tryReserve(sizeBytes)) {
            next.accept(response);
        } else {
            readWithMemory(sizeBytes, workMax, call, reader, next);
        }
    }

    /** Reads no value. It is 0 for a response in parts, whose real read takes none either. */
    private static long expectedBytes(long workMax, UnaryCall<?> call, ViewReader reader) {
        long[] partSizeBytes = {0};
        StoreResponse positions = readWithin(
                workMax,
                call.memory(),
                limit -> reader.read(view -> {
                    partSizeBytes[0] = view.partSizeBytes();
                    return limit.apply(view).inPositions();
                }));
        long sizeBytes = ResponseSizes.valueBytes(positions.result());
        return sizeBytes <= partSizeBytes[0] ? sizeBytes : 0;
    }

    private void readWithMemory(
            long sizeBytes, long workMax, UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        Runnable repeat = workMax == Long.MAX_VALUE
                ? () -> readAlone(call, reader, next)
                : () -> pool.run(call, () -> read(POOL_WORK_MAX, call, reader, next));
        awaitMemory(call.memory(), sizeBytes, repeat, call::fail);
    }

    private void readAlone(UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        largeReads.run(call, () -> read(Long.MAX_VALUE, call, reader, next));
    }

    /** Reads on a thread of {@link #of} or, if {@code isLarge}, of {@link #largeReadsOf}. */
    public static StoreResponse readChunk(boolean isLarge, UnreadResponses call, ViewReader reader) {
        return readWithin(isLarge ? Long.MAX_VALUE : POOL_WORK_MAX, call, reader);
    }

    private static StoreResponse readWithin(long workMax, UnreadResponses call, ViewReader reader) {
        ReadMeter meter = new ReadMeter(workMax, call.reservation());
        try {
            return reader.read(view -> (workMax == Long.MAX_VALUE ? view : view.forConcurrentReads()).metered(meter));
        } catch (ReadMeter.Ended e) {
            return new StoreResponse(0, new Result.Refused(StoreError.RESPONSE_TOO_LARGE));
        }
    }

    /**
     * A read whose response has found no memory discards its result, and is repeated once memory is reserved for it.
     */
    public void awaitMemory(UnreadResponses call, long sizeBytes, Runnable repeat, Consumer<Status> refuse) {
        call.await(sizeBytes, isReserved -> {
            if (isReserved) {
                repeat.run();
            } else {
                refuse.accept(pool.isClosed() ? EtcdErrors.STOPPED : Refusal.ABANDONED);
            }
        });
    }

    public static boolean isTooLarge(StoreResponse response) {
        return response.result() instanceof Result.Refused refused && refused.error() == StoreError.RESPONSE_TOO_LARGE;
    }

    /**
     * For reads that exceed the limit of {@link View#forConcurrentReads}. They run one at a time, because several may
     * not fit into the heap.
     */
    public Executor largeReadsOf(ClientConnection connection) {
        return largeReads.of(connection);
    }

    /** For short tasks. */
    public Executor of(ClientConnection connection) {
        return pool.of(connection);
    }

    public void runInPool(UnaryCall<?> call, Runnable read) {
        pool.run(call, read);
    }

    /** A hash reads all values, so it has a thread of its own. */
    public void runHash(UnaryCall<?> call, View view, Consumer<View> hash) {
        hashes.run(call, () -> {
            try {
                hash.accept(
                        view.metered(new ReadMeter(Long.MAX_VALUE, call.memory().reservation())));
            } catch (ReadMeter.Ended e) {
                call.fail(Refusal.ABANDONED);
            }
        });
    }

    /** All tasks without a connection share one turn. */
    @Override
    public void execute(Runnable task) {
        pool.of(this).execute(task);
    }

    private static boolean areSmall(Iterable<TxnOp> operations) {
        for (TxnOp operation : operations) {
            if (operation instanceof RangeQuery query && !isSmall(query)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSmall(RangeQuery query) {
        return query.keys().isSingleKey()
                || (query.limit() > 0
                        && query.limit() <= SMALL_LIMIT_MAX
                        && query.sort().equals(RangeQuery.Sort.BY_KEY)
                        && query.bounds().equals(RangeQuery.RevisionBounds.NONE));
    }

    @Override
    public void close() {
        pool.close();
        largeReads.close();
        hashes.close();
    }
}
