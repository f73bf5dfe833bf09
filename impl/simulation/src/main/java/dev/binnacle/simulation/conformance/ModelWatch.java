package dev.binnacle.simulation.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/** One watch that a member has created, and the events that it must still send. */
final class ModelWatch {
    private final ClientSession session;
    private final ModelKeySpace keySpace;
    private final WatchCreateRequest request;
    private final KeyInterval keys;
    private final Deque<Event> awaited = new ArrayDeque<>();
    private final long firstRevision;
    private final long createdRevision;
    private int seenEventCount;
    private long progressCount;
    private long newestHeader;

    /** Where Go's client would watch again. It heeds only events and progress notifications. */
    private long nextRevision;

    /** The same without any notification. A watch without a start revision resumes at that of its creation. */
    private long unaidedRevision;

    private boolean hasUnaskedProgress;
    private long readableThrough = Long.MAX_VALUE;

    ModelWatch(ClientSession session, ModelKeySpace keySpace, WatchCreateRequest request) {
        this.session = session;
        this.keySpace = keySpace;
        this.request = request;
        this.keys = keysOf(request);
        this.firstRevision = request.getStartRevision() == 0 ? keySpace.revision() + 1 : request.getStartRevision();
        this.createdRevision = keySpace.revision();
        this.newestHeader = Math.min(firstRevision - 1, createdRevision);
        this.nextRevision = firstRevision;
        this.unaidedRevision = request.getStartRevision() == 0 ? createdRevision : firstRevision;
    }

    /** The newest revision after which a client may resume, if no later writes are counted. JSON would omit 0. */
    long newestSafeRevision() {
        long beforeEvents = startsBefore(keySpace.compactRevision()) && nextRevision == firstRevision
                ? firstRevision - 1
                : nextEventRevision() - 1;
        return Math.max(1, Math.min(createdRevision, beforeEvents));
    }

    /** The revision after that of the store if the watch has all its events. */
    long nextEventRevision() {
        return awaitsEvents() ? awaited.element().getKv().getModRevision() : keySpace.revision() + 1;
    }

    /** The request with which its client watches again after the end of the stream. */
    WatchCreateRequest resumption() {
        return request.toBuilder().setStartRevision(nextRevision).build();
    }

    /** Only the end of its stream may follow such a notification. */
    boolean hasUnaskedProgress() {
        return hasUnaskedProgress;
    }

    static KeyInterval keysOf(WatchCreateRequest request) {
        return KeyInterval.of(
                request.getKey().isEmpty() ? ClientSession.bytes("\0") : request.getKey(), request.getRangeEnd());
    }

    private Deque<Event> awaited() {
        while (seenEventCount < keySpace.events().size()) {
            Event event = keySpace.events().get(seenEventCount++);
            WatchCreateRequest.FilterType filter = event.getType() == Event.EventType.PUT
                    ? WatchCreateRequest.FilterType.NOPUT
                    : WatchCreateRequest.FilterType.NODELETE;
            if (event.getKv().getModRevision() >= firstRevision
                    && keys.contains(event.getKv().getKey().toString(ISO_8859_1))
                    && !request.getFiltersList().contains(filter)) {
                awaited.add(
                        request.getPrevKv()
                                ? event
                                : event.toBuilder().clearPrevKv().build());
            }
        }
        return awaited;
    }

    KeyInterval keys() {
        return keys;
    }

    /** A forbidden watch may still get the events that were written before it lost its right. */
    void setForbidden(boolean isForbidden) {
        readableThrough = isForbidden ? Math.min(readableThrough, keySpace.revision()) : Long.MAX_VALUE;
    }

    boolean awaitsEvents() {
        return !awaited().isEmpty();
    }

    boolean startsBefore(long revision) {
        return firstRevision < revision;
    }

    /** A watch whose start revision is in the future gets no progress. */
    boolean hasStarted() {
        return request.getStartRevision() <= keySpace.revision();
    }

    boolean wantsProgress() {
        return request.getProgressNotify();
    }

    long progressCount() {
        return progressCount;
    }

    /** A response has whole revisions, unless it is a fragment. */
    void onEvents(WatchResponse response) {
        long revision = 0;
        for (Event actual : response.getEventsList()) {
            Event expected = Objects.requireNonNullElse(awaited().poll(), Event.getDefaultInstance());
            revision = expected.getKv().getModRevision();
            boolean mayLackPrevious = revision <= keySpace.compactRevision();
            session.require(
                    actual.equals(expected)
                            || (mayLackPrevious
                                    && actual.equals(
                                            expected.toBuilder().clearPrevKv().build())),
                    () -> describe() + " gets " + ClientSession.textOf(expected) + ", not "
                            + ClientSession.textOf(actual));
        }
        nextRevision = revision + 1;
        unaidedRevision = nextRevision;
        if (!response.getFragment()) {
            requireResumable(response);
        }
        session.require(revision <= readableThrough, () -> describe() + " gets no event without the right");
        boolean isTooLarge = response.getSerializedSize() > WatchSteps.MESSAGE_BYTES_MAX;
        session.require(
                (!response.getFragment() || request.getFragment())
                        && response.getHeader().getRevision() >= revision
                        && !(isTooLarge && request.getFragment()),
                () -> describe() + " gets whole revisions, or the fragments that it has asked for, not "
                        + ClientSession.textOf(response));
    }

    /** A client may watch again after the revision of the header, and no newer revision would do for that. */
    void requireResumable(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        long revisionMin = Math.max(newestHeader, newestSafeRevision());
        session.require(
                hasAllThrough(revision) && revision >= revisionMin,
                () -> describe() + " has all events through the revision in the header, which is at least "
                        + revisionMin + ", but gets " + ClientSession.textOf(response));
        newestHeader = revision;
    }

    void onProgress(long revision, boolean isForStream) {
        progressCount += isForStream ? 0 : 1;
        session.require(
                hasAllThrough(revision) && request.getStartRevision() <= revision && revision + 1 >= nextRevision,
                () -> describe() + " gets no progress notice of revision " + revision);
        hasUnaskedProgress |= !isForStream && !wantsProgress();
        session.require(
                !hasUnaskedProgress || unaidedRevision < keySpace.compactRevision(),
                () -> describe() + " gets progress unasked only if it could not resume without");
        nextRevision = revision + 1;
    }

    private boolean hasAllThrough(long revision) {
        return !awaitsEvents() || awaited.element().getKv().getModRevision() > revision;
    }

    String describe() {
        return "the watch " + ClientSession.textOf(request);
    }
}
