package dev.binnacle.etcd.service;

import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.rpc.UnreadResponses;
import dev.binnacle.store.FixedSizes;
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
 * Decides where a read runs. It begins on the event loop, then again in a pool, and last on a thread for large reads.
 * The first two give it only a slice of work and an eighth of the memory for a response, so a large read delays no
 * small one. Connections take turns, and a read ends when its client has gone.
 */
public final class ReadExecutor implements AutoCloseable, Executor {
    private static final int THREADS = 2;

    private static final long SMALL_LIMIT_MAX = 100;

    /** In the units of {@link View#metered}: 512 small records. */
    private static final long EVENT_LOOP_WORK_MAX = 1 << 14;

    /** For a read that may be large: a dozen small records, and less than the keys of one of Kubernetes' pages. */
    private static final int TRIAL_WORK_MAX = 400;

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
        begin(workOnEventLoop(query), call, reader, next);
    }

    public void run(TxnOp.Txn txn, UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        begin(Math.min(workOnEventLoop(txn.success()), workOnEventLoop(txn.failure())), call, reader, next);
    }

    private void begin(long workOnEventLoop, UnaryCall<?> call, ViewReader reader, Consumer<StoreResponse> next) {
        if (workOnEventLoop > 0) {
            read(workOnEventLoop, call, reader, next);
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
        if (isTooLarge(response) && workMax <= EVENT_LOOP_WORK_MAX) {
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

    private static long workOnEventLoop(Iterable<TxnOp> operations) {
        long workMax = EVENT_LOOP_WORK_MAX;
        for (TxnOp operation : operations) {
            if (operation instanceof RangeQuery query) {
                workMax = Math.min(workMax, workOnEventLoop(query));
            }
        }
        return workMax;
    }

    /** At an old revision, counting the keys of a range can take long, and no meter ends that. */
    private static long workOnEventLoop(RangeQuery query) {
        if (isSmall(query)) {
            return EVENT_LOOP_WORK_MAX;
        }
        return query.revision() > 0 ? 0 : FixedSizes.choose(TRIAL_WORK_MAX, 0);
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
