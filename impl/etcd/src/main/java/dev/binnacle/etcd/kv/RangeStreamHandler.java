package dev.binnacle.etcd.kv;

import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnreadResponses;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.CompactedException;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.mvcc.View;
import io.grpc.Status;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * KV.RangeStream: a range in chunks from one view. Merged, the chunks equal the response of Range. Only the last chunk
 * has a header, the count and {@code more}.
 */
public final class RangeStreamHandler {
    private static final long INITIAL_CHUNK_KEYS = 10;
    private static final long CHUNK_KEYS_MAX = 1 << 20;

    private final ServiceContext context;
    private final ReadExecutor readExecutor;
    private final ClientMemory memory;
    private final int chunkBytesTarget;

    /**
     * @param chunkBytesTarget chunks get more keys while they are smaller than half of it, and fewer when they are
     *     larger than twice its size
     */
    public RangeStreamHandler(
            ServiceContext context, ReadExecutor readExecutor, ClientMemory memory, int chunkBytesTarget) {
        this.memory = memory;
        this.context = context;
        this.readExecutor = readExecutor;
        this.chunkBytesTarget = chunkBytesTarget;
    }

    StreamingCall.RequestListener<RangeRequest> open(StreamingCall<RangeStreamResponse> stream) {
        return new RangeStreamCall(stream);
    }

    /** As in etcd, only the default order is supported, but with any sort target. */
    private RangeQuery query(RangeRequest request) throws InvalidRequestException {
        RangeQuery query = context.requestMapper().range(request);
        if (request.getSortOrder() != RangeRequest.SortOrder.NONE
                && !query.sort().equals(Sort.BY_KEY)) {
            throw new InvalidRequestException(EtcdErrors.RANGE_STREAM_SORT_UNSUPPORTED);
        }
        if (!query.bounds().equals(RevisionBounds.NONE)) {
            throw new InvalidRequestException(EtcdErrors.RANGE_STREAM_FILTER_UNSUPPORTED);
        }
        return query;
    }

    /** One call. Owned by the event loop of its connection. */
    private final class RangeStreamCall implements StreamingCall.RequestListener<RangeRequest> {
        private final StreamingCall<RangeStreamResponse> stream;
        private final UnreadResponses unread;
        private @Nullable RangeRequest request;
        private @Nullable RangeCursor paused;

        RangeStreamCall(StreamingCall<RangeStreamResponse> stream) {
            this.stream = stream;
            this.unread = stream.countResponsesIn(memory);
        }

        @Override
        public void onMessage(RangeRequest message) {
            request = message;
            stream.requestNext(); // delivers the half-close
        }

        @Override
        public void onHalfClose() {
            boolean isSerializable = Objects.requireNonNull(request).getSerializable();
            try {
                RangeQuery query = query(request);
                stream.authenticate(caller -> {
                    if (isSerializable) {
                        start(caller, query, context.member().view());
                    } else {
                        context.member().linearizableView((view, failure) -> start(caller, query, view, failure));
                    }
                });
            } catch (InvalidRequestException e) {
                stream.close(e.status());
            }
        }

        private void start(Credentials caller, RangeQuery query, View view) {
            Optional<StoreError> error = caller.checkRead(view, query.keys());
            if (error.isPresent()) {
                stream.close(EtcdErrors.of(error.get()));
            } else {
                context.member().countRanges(1);
                read(new RangeCursor(caller, view, query));
            }
        }

        private void start(
                Credentials caller, RangeQuery query, @Nullable View view, @Nullable RequestFailure failure) {
            if (view != null) {
                stream.onEventLoop(() -> start(caller, query, view));
            } else if (failure != null) {
                stream.closeAsync(EtcdErrors.of(failure));
            }
        }

        private void read(RangeCursor cursor) {
            if (cursor.sorted == null) {
                unread.release(); // the client has read the previous chunk
            } else {
                unread.reservation().setWaitingForClient(false);
            }
            read(cursor, false);
        }

        /** Any thread. */
        private void read(RangeCursor cursor, boolean isLarge) {
            try {
                ClientConnection connection = unread.reservation().connection();
                stream.runOn(
                        isLarge ? readExecutor.largeReadsOf(connection) : readExecutor.of(connection),
                        () -> readChunk(cursor, isLarge));
            } catch (RejectedExecutionException e) {
                unread.release();
                stream.closeAsync(EtcdErrors.TOO_MANY_REQUESTS);
            }
        }

        private void readChunk(RangeCursor cursor, boolean isLarge) {
            boolean isCounted = cursor.sorted != null;
            StoreResponse response =
                    ReadExecutor.readChunk(isLarge, unread, limit -> cursor.read(limit.apply(cursor.view)));
            long sizeBytes = cursor.retainedBytes(response.result());
            if (ReadExecutor.isTooLarge(response) && !isLarge) {
                boolean isSmallestChunk = cursor.keysPerChunk == 1;
                cursor.keysPerChunk = 1; // large values follow small ones
                read(cursor, isSmallestChunk);
            } else if (isCounted || unread.tryReserve(sizeBytes)) {
                stream.onEventLoop(() -> stream.inTurn(() -> onChunk(cursor, response)));
            } else {
                cursor.sorted = null;
                readExecutor.awaitMemory(unread, sizeBytes, () -> read(cursor, isLarge), stream::closeAsync);
            }
        }

        @Override
        public void onEnd() {
            unread.reservation().close();
        }

        private void onChunk(RangeCursor cursor, StoreResponse storeResponse) {
            if (stream.isClosed()) {
                unread.release();
                return;
            }
            if (storeResponse.result() instanceof Result.Refused refused) {
                View newest = context.member().view();
                boolean isViewCompacted = refused.error() == StoreError.COMPACTED
                        && newest.compactRevision() > cursor.view.compactRevision();
                if (isViewCompacted && cursor.sentCount == 0) {
                    start(cursor.caller, cursor.fullQuery, newest); // as KvService.readNewest
                } else {
                    stream.close(EtcdErrors.of(refused.error()));
                }
                return;
            }
            Result.Range chunk = (Result.Range) storeResponse.result();
            cursor.advance(chunk);
            RangeResponse response = response(cursor, chunk);
            cursor.adjustChunkSize(response.getSerializedSize(), chunkBytesTarget);
            unread.reservation().setWaitingForClient(true);
            stream.send(
                    RangeStreamResponse.newBuilder().setRangeResponse(response).build());
            if (cursor.isDone) {
                stream.close(Status.OK);
            } else if (stream.isReady()) {
                read(cursor);
            } else {
                paused = cursor;
            }
        }

        private RangeResponse response(RangeCursor cursor, Result.Range chunk) {
            Result.Range result = new Result.Range(
                    chunk.kvs(), cursor.isDone && cursor.hasMore(), cursor.isDone ? cursor.totalCount : 0);
            return cursor.isDone
                    ? context.responseMapper().range(cursor.view.revision(), result)
                    : ResponseMapper.rangeWithoutHeader(result);
        }

        @Override
        public void onReady() {
            RangeCursor cursor = paused;
            if (cursor != null && stream.isReady()) {
                paused = null;
                read(cursor);
            }
        }
    }

    /**
     * The progress of one stream. Used alternately by the event loop of the connection and a thread of the {@link
     * ReadExecutor}.
     */
    private static final class RangeCursor {
        private final Credentials caller;
        private final View view;
        private final RangeQuery fullQuery;
        private byte[] nextKey;
        private long keysPerChunk = INITIAL_CHUNK_KEYS;
        private long sentCount;
        private long totalCount = -1;
        private boolean isDone;
        private Result.@Nullable Range sorted; // the whole range, if it is not sorted by key

        RangeCursor(Credentials caller, View view, RangeQuery fullQuery) {
            this.caller = caller;
            this.view = view;
            this.fullQuery = fullQuery;
            this.nextKey = fullQuery.keys().key();
        }

        /** Reads the next chunk. Only a range that is sorted by key can be read in parts. */
        StoreResponse read(View limited) {
            if (fullQuery.sort().equals(Sort.BY_KEY)) {
                boolean isUnlimited = fullQuery.limit() <= 0;
                long limit = isUnlimited ? keysPerChunk : Math.min(keysPerChunk, fullQuery.limit() - sentCount);
                return limited.range(query(nextKey, limit));
            }
            if (sorted == null) {
                StoreResponse whole = limited.inParts().range(query(nextKey, fullQuery.limit()));
                if (!(whole.result() instanceof Result.Range range)) {
                    return whole;
                }
                sorted = range;
            }
            try {
                return new StoreResponse(view.revision(), nextPartOf(sorted));
            } catch (CompactedException e) {
                return new StoreResponse(view.revision(), new Result.Refused(StoreError.COMPACTED));
            }
        }

        private Result.Range nextPartOf(Result.Range range) {
            StoredKeys stored = range.storedKvs();
            int size = stored == null ? range.kvs().size() : stored.size();
            int start = (int) sentCount;
            int endMax = (int) Math.min(size, sentCount + keysPerChunk);
            List<MvccKeyValue> kvs = stored == null
                    ? List.copyOf(range.kvs().subList(start, endMax))
                    : stored.read(start, endOfChunk(stored, endMax));
            return new Result.Range(kvs, start + kvs.size() < size, range.count());
        }

        /** Stored keys are read for each chunk, which has one key or at most the size of a part. */
        private int endOfChunk(StoredKeys stored, int endMax) {
            int end = (int) sentCount + 1;
            long sizeBytes = stored.messageSizeBytes(end - 1);
            while (end < endMax && sizeBytes + stored.messageSizeBytes(end) <= view.partSizeBytes()) {
                sizeBytes += stored.messageSizeBytes(end++);
            }
            return end;
        }

        /** The memory of the stream while the client receives {@code chunk}. */
        long retainedBytes(Result chunk) {
            if (sorted == null) {
                return chunk.sizeBytes();
            }
            return sorted.sizeBytes()
                    + (sorted.hasStoredKeys() ? Math.max(chunk.sizeBytes(), view.partSizeBytes()) : 0);
        }

        private RangeQuery query(byte[] firstKey, long limit) {
            return new RangeQuery(
                    new KeyRange(firstKey, fullQuery.keys().end()),
                    fullQuery.revision() > 0 ? fullQuery.revision() : view.revision(),
                    limit,
                    fullQuery.sort(),
                    fullQuery.bounds(),
                    fullQuery.projection());
        }

        void advance(Result.Range chunk) {
            if (totalCount < 0) {
                totalCount = chunk.count();
            }
            sentCount += chunk.kvs().size();
            isDone = !chunk.hasMore()
                    || sentCount == fullQuery.limit()
                    || fullQuery.projection() == Projection.COUNT_ONLY;
            if (!isDone) {
                MvccKeyValue last = chunk.kvs().getLast();
                nextKey = Arrays.copyOf(last.key(), last.key().length + 1);
            }
        }

        void adjustChunkSize(int sizeBytes, int sizeBytesTarget) {
            if (sizeBytes < sizeBytesTarget / 2) {
                keysPerChunk = Math.min(keysPerChunk * 2, CHUNK_KEYS_MAX);
            } else if (sizeBytes > 2L * sizeBytesTarget) {
                keysPerChunk = Math.max(keysPerChunk / 2, 1);
            }
        }

        boolean hasMore() {
            return fullQuery.limit() > 0
                    && fullQuery.projection() != Projection.COUNT_ONLY
                    && totalCount > fullQuery.limit();
        }
    }
}
