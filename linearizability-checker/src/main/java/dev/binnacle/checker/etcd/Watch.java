package dev.binnacle.checker.etcd;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A watch with all its responses, in order.
 *
 * @param start the first revision requested, 0 for new events only
 * @param wantsPrevious whether events should include the key before the change
 */
public record Watch(String key, String end, long start, boolean wantsPrevious, List<Response> responses) {
    public Watch {
        responses = List.copyOf(responses);
    }

    /**
     * One message.
     *
     * @param revision the revision in the header
     * @param isProgress a progress notification, which has no events
     * @param compacted not 0 if the watch ended because its start revision was compacted
     */
    public record Response(long revision, List<Event> events, boolean isProgress, long compacted) {
        public Response {
            events = List.copyOf(events);
        }
    }

    /**
     * One change. For a deleted key only the key and the revision are recorded.
     *
     * @param isCreate whether the client received it as a creation; {@code null} if not recorded
     * @param previous the key before the change, {@code null} if absent or not requested
     */
    public record Event(
            boolean isPut,
            KeyValue keyValue,
            @Nullable Boolean isCreate,
            @Nullable KeyValue previous) {}

    /** Returns the highest revision in any response, 0 if there is none. */
    public long lastRevision() {
        long last = 0;
        for (Response response : responses) {
            last = Math.max(last, response.revision());
            for (Event event : response.events()) {
                last = Math.max(last, event.keyValue().mod());
            }
        }
        return last;
    }

    /** Whether the watch covers all keys; each response then has all changes of its revisions. */
    public boolean coversAllKeys() {
        return key.equals("\0") && end.equals("\0");
    }

    public boolean covers(String other) {
        if (end.equals(EtcdRequest.SINGLE)) {
            return other.equals(key);
        }
        return other.compareTo(key) >= 0 && (end.equals("\0") || other.compareTo(end) < 0);
    }

    @Override
    public String toString() {
        return "watch " + KeyRanges.text(key, end) + (start > 0 ? " from revision " + start : "");
    }
}
