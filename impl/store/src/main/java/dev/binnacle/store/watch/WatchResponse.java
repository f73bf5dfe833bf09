package dev.binnacle.store.watch;

import dev.binnacle.store.Event;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.StoredKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response on a watch stream (etcd {@code WatchResponse}); the etcd API may split it into fragments. */
public sealed interface WatchResponse {
    long watchId();

    /**
     * The revision for the header. Clients resume after it, so it is the newest one through which no event of the watch
     * is still to come. Only a refusal has the store's revision, whatever the start revision is.
     */
    long revision();

    /** A response with at least one event. */
    sealed interface WithEvents extends WatchResponse {
        long firstEventRevision();

        long lastEventRevision();
    }

    record Created(long watchId, long revision) implements WatchResponse {}

    /** A watch was not created. {@code watchId} is -1. */
    record Refused(long watchId, long revision, RefusalReason reason) implements WatchResponse {}

    /** Why a watch was not created. */
    sealed interface RefusalReason {}

    /** The store refused an invalid create request. */
    enum InvalidWatch implements RefusalReason {
        NEGATIVE_REVISION,
        EMPTY_RANGE,
        DUPLICATE_ID
    }

    /** The caller of the store rejected the create request, see {@link WatchRequest.RejectedCreate}. */
    record RejectedByCaller(String text) implements RefusalReason {}

    record Events(long watchId, long revision, List<WatchedEvent> events) implements WithEvents {
        @Override
        public long firstEventRevision() {
            return events.get(0).event().kv().modRevision();
        }

        @Override
        public long lastEventRevision() {
            return events.getLast().event().kv().modRevision();
        }

        /** The memory that the response takes, approximately. */
        public long sizeBytes() {
            long sizeBytes = 0;
            for (WatchedEvent event : events) {
                sizeBytes += event.sizeBytes();
            }
            return sizeBytes;
        }
    }

    /**
     * As {@link Events}, for events that are too large to be held in memory. The sink must open the lists while it is
     * offered the response.
     *
     * @param previous the state of the key before each change; null if the watch does not ask for it
     */
    record LargeEvents(
            long watchId,
            long revision,
            StoredKeys changes,
            @Nullable StoredKeys previous) implements WithEvents {
        @Override
        public long firstEventRevision() {
            return changes.modRevision(0);
        }

        @Override
        public long lastEventRevision() {
            return changes.modRevision(changes.size() - 1);
        }

        /** The memory that the response takes, approximately. */
        public long sizeBytes() {
            return changes.heapBytes() + (previous == null ? 0 : previous.heapBytes());
        }
    }

    /** Progress of one watch; {@code watchId} -1 means all watches of the stream. */
    record Progress(long watchId, long revision) implements WatchResponse {}

    /**
     * @param compactRevision if not 0, the watch was cancelled because its next revision is compacted; {@code revision}
     *     is then 0, unless {@link #isOversized}
     * @param isForbidden whether the watch was cancelled because its client may no longer read the keys
     * @param isForeign whether its start revision belongs to another history; {@code compactRevision} is then the
     *     revision of the store
     */
    record Canceled(long watchId, long revision, long compactRevision, boolean isForbidden, boolean isForeign)
            implements WatchResponse {
        public Canceled(long watchId, long revision, long compactRevision, boolean isForbidden) {
            this(watchId, revision, compactRevision, isForbidden, false);
        }

        public Canceled(long watchId, long revision, long compactRevision) {
            this(watchId, revision, compactRevision, false);
        }

        /** The events before {@code compactRevision} are too large for this member; the watch can start again there. */
        public boolean isOversized() {
            return revision != 0 && compactRevision != 0;
        }
    }

    /** @param previous state of the key before the event, if requested and not compacted */
    record WatchedEvent(Event event, @Nullable MvccKeyValue previous) {
        private static final long OVERHEAD_BYTES = 100;

        /** The memory that the event takes, approximately. */
        public long sizeBytes() {
            return sizeBytes(event.kv()) + (previous == null ? 0 : sizeBytes(previous));
        }

        private static long sizeBytes(MvccKeyValue kv) {
            return OVERHEAD_BYTES + kv.key().length + kv.value().length;
        }
    }
}
