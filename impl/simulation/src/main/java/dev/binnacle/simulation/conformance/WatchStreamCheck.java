package dev.binnacle.simulation.conformance;

import dev.binnacle.etcd.api.Permission;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchProgressRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One watch stream. It checks every response against the watches that it has created. */
final class WatchStreamCheck {
    private static final long NO_WATCH = -1;

    /** For which an event may wait for the right of its user, on the slowest clock. */
    private static final int GRACE_MS = 2_500;

    private final ClientSession session;
    private final ClusterModel model;
    private final Caller caller;
    private OpenCall<WatchRequest, WatchResponse> call;
    private final Map<Long, ModelWatch> watches = new TreeMap<>();

    /** Responses to requests, which the method that has sent the request takes. */
    private final Deque<WatchResponse> answers = new ArrayDeque<>();

    /** Whether a watch has awaited an event while its caller lacked the permission. A snapshot can skip that time. */
    private boolean wasForbidden;

    /** The compact revision when that began. The member may have ended the stream before any later compaction. */
    private long compactedWhenForbidden;

    /** Whether the caller has had the right to a watch on this stream. */
    private boolean hasLogin;

    /** Whether its member was away, and may have brought its watches up to date from a snapshot. */
    private boolean wasAbsent;

    private boolean isStopping;

    /** The requests with which the client would open the watches again that the last end of the stream has closed. */
    private List<WatchCreateRequest> resumptions = List.of();

    private boolean isReading = true;
    private boolean mayLag;
    private long nextId;

    WatchStreamCheck(ClientSession session, ClusterModel model, ClientSession.Endpoint endpoint) {
        this.session = session;
        this.model = model;
        this.caller = endpoint.caller();
        this.call = session.open(endpoint, WatchGrpc.getWatchMethod());
    }

    Machine machine() {
        return call.machine();
    }

    /** Whether its watches must be up to date. */
    boolean isLive() {
        return isReading && session.present().contains(machine());
    }

    void setReading(boolean reads) {
        isReading = reads;
        call.requests().setReading(reads);
    }

    void close() {
        call.requests().cancel();
    }

    // ---- requests, only while its member is present

    void create(WatchCreateRequest request) {
        WatchRequest message =
                WatchRequest.newBuilder().setCreateRequest(request).build();
        boolean isAllowed = !isForbidden(ModelWatch.keysOf(request));
        if (!isAllowed && hasLogin && !model.permissions().accounts().containsKey(caller.commonName())) {
            expectForbiddenEnd();
            call.requests().send(message);
            session.await(
                    "a new watch ends a stream whose caller is no user",
                    ClientSession.DEADLINE_MS,
                    () -> !hasAnswer() && !hasLogin);
        }
        hasLogin |= isAllowed;
        call.requests().send(message);
        session.await("a watch is created", ClientSession.DEADLINE_MS, this::hasAnswer);
        WatchResponse actual = answers.remove();
        WatchResponse.Builder expected =
                WatchResponse.newBuilder().setHeader(model.keySpace().header()).setCreated(true);
        if (request.getStartRevision() > 0) {
            long beforeStart = Math.max(1, request.getStartRevision() - 1);
            expected.getHeaderBuilder()
                    .setRevision(Math.min(beforeStart, model.keySpace().revision()));
        }
        Optional<String> error = ExpectedError.of(() -> requireValid(request));
        if (error.isPresent()) {
            String reason = actual.getCancelReason().contains(error.get()) ? actual.getCancelReason() : error.get();
            expected.setWatchId(NO_WATCH).setCanceled(true).setCancelReason(reason);
        } else {
            while (request.getWatchId() == 0 && watches.containsKey(nextId)) {
                nextId++;
            }
            expected.setWatchId(request.getWatchId() == 0 ? nextId++ : request.getWatchId());
            ModelWatch watch = new ModelWatch(session, model.keySpace(), request);
            watches.put(expected.getWatchId(), watch);
            expected.getHeaderBuilder().setRevision(watch.newestSafeRevision());
        }
        requireEqual(expected.build(), actual);
        ModelWatch created = watches.get(expected.getWatchId());
        if (created != null && created.startsBefore(model.keySpace().compactRevision())) {
            awaitCompacted(expected.getWatchId(), created);
        }
    }

    private void awaitCompacted(long id, ModelWatch watch) {
        session.await("a watch of compacted revisions is cancelled", ClientSession.DEADLINE_MS, () -> {
            session.require(
                    call.responses().stream().noneMatch(next -> next.getWatchId() == id && !next.getCanceled()),
                    () -> watch.describe() + " gets no events");
            mayLag = true;
            return !hasAnswer() && !watches.containsKey(id);
        });
    }

    /** Its member is about to stop. */
    void expectStop() {
        isStopping = true;
    }

    /** Opens the watches of this stream, which must have ended, on another one. No compaction may cancel them. */
    void resumeOn(WatchStreamCheck next) {
        session.require(!hasAnswer() && !resumptions.isEmpty(), () -> "a watch stream has ended");
        resumptions.forEach(next::create);
        session.require(
                next.watches.size() == resumptions.size(),
                () -> "all watches of a stream that the member has ended go on after a compaction");
        close();
    }

    private void requireValid(WatchCreateRequest request) {
        ExpectedError.throwIf(request.getStartRevision() < 0, ModelKeySpace.COMPACTED);
        model.permissions().require(caller, Permission.Type.READ, ModelWatch.keysOf(request));
        ExpectedError.throwIf(ModelWatch.keysOf(request).isEmpty(), "watcher range is empty");
        ExpectedError.throwIf(
                request.getWatchId() != 0 && watches.containsKey(request.getWatchId()), "duplicate watch");
    }

    /** An unknown id gets no answer. */
    void cancel(long id) {
        sendCancel(id);
        awaitCancel(id);
    }

    /** The answer waits behind the events that the client has not read. */
    void cancelAndRead(long id) {
        sendCancel(id);
        session.pass(20);
        setReading(true);
        awaitCancel(id);
    }

    private void sendCancel(long id) {
        call.requests()
                .send(WatchRequest.newBuilder()
                        .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                        .build());
    }

    private void awaitCancel(long id) {
        if (watches.containsKey(id)) {
            session.await("a watch is cancelled", ClientSession.DEADLINE_MS, this::hasAnswer);
            WatchResponse actual = answers.remove();
            WatchResponse.Builder expected = answerFor(id).setCanceled(true);
            ModelWatch watch = watches.remove(id);
            if (watch != null) {
                watch.requireResumable(actual);
                // A watch that still reads the history names the revision that it has reached.
                expected.getHeaderBuilder()
                        .setRevision(Math.max(1, actual.getHeader().getRevision()));
            }
            requireEqual(expected.build(), actual);
        }
    }

    void requestProgress() {
        session.pass(50); // until watches without events have read the history
        call.requests()
                .send(WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                        .build());
        if (!watches.isEmpty() && watches.values().stream().allMatch(ModelWatch::hasStarted)) {
            session.await("a request for progress is answered", ClientSession.DEADLINE_MS, this::hasAnswer);
            requireEqual(answerFor(NO_WATCH).build(), answers.remove());
        } else {
            session.pass(50);
        }
    }

    void awaitProgressNotices() {
        for (ModelWatch watch : List.copyOf(watches.values())) {
            long countBefore = watch.progressCount();
            if (watch.wantsProgress() && watch.hasStarted()) {
                session.await(
                        watch.describe() + " gets a progress notice",
                        3L * WatchSteps.PROGRESS_INTERVAL_MS,
                        () -> !hasAnswer() && (watch.progressCount() > countBefore || !watches.containsValue(watch)));
            }
        }
    }

    private WatchResponse.Builder answerFor(long id) {
        return WatchResponse.newBuilder().setHeader(model.keySpace().header()).setWatchId(id);
    }

    // ---- responses

    void noteForbidden() {
        for (ModelWatch watch : watches.values()) {
            boolean isForbidden = isForbidden(watch.keys());
            watch.setForbidden(isForbidden);
            if (isForbidden && watch.awaitsEvents()) {
                expectForbiddenEnd();
            }
        }
    }

    private void expectForbiddenEnd() {
        if (!wasForbidden) {
            wasForbidden = true;
            compactedWhenForbidden = model.keySpace().compactRevision();
        }
    }

    private boolean isForbidden(KeyInterval keys) {
        return ExpectedError.of(() -> model.permissions().require(caller, Permission.Type.READ, keys))
                .isPresent();
    }

    /** The model must be up to date. */
    void check() {
        noteForbidden();
        mayLag |= !isLive();
        wasAbsent |= !session.present().contains(machine());
        if (isLive()) {
            if (wasForbidden) {
                session.pass(50); // until the stream has ended
            }
            session.await(
                    "the watches on m" + machine().number() + " get their events, or end if they are forbidden",
                    ClientSession.DEADLINE_MS + (wasForbidden ? GRACE_MS : 0),
                    () -> hasAnswer() || watches.values().stream().noneMatch(ModelWatch::awaitsEvents));
            if (watches.values().stream().anyMatch(ModelWatch::hasUnaskedProgress)) {
                session.await(
                        "only the end of a stream follows progress for which no watch has asked",
                        ClientSession.DEADLINE_MS,
                        () -> hasAnswer() || watches.isEmpty());
            }
            wasForbidden = false;
        }
        session.require(
                !hasAnswer(), () -> "no response without a request: " + ClientSession.textOf(answers.element()));
    }

    /** Takes the responses up to the next answer. */
    private boolean hasAnswer() {
        while (answers.isEmpty() && !call.responses().isEmpty()) {
            onResponse(session.withCheckedHeader(machine(), call.responses().remove()));
        }
        if (answers.isEmpty()) {
            call.status().ifPresent(this::onEnd);
        }
        return !answers.isEmpty();
    }

    /** Only a lack of rights or a stop ends a stream. The client goes on with a new one. */
    private void onEnd(Status status) {
        session.require(
                (wasForbidden || isStopping)
                        && status.getCode() == Status.Code.UNAVAILABLE
                        && String.valueOf(status.getDescription())
                                .contains(isStopping ? "stopped" : "permission denied"),
                () -> "a watch stream stays open, but it has " + status);
        if (!watches.isEmpty()) {
            resumptions = watches.values().stream().map(ModelWatch::resumption).toList();
            requireResumable();
        }
        watches.clear();
        hasLogin = false;
        if (isLive() && !isStopping) {
            call = session.open(new ClientSession.Endpoint(machine(), caller), WatchGrpc.getWatchMethod());
            nextId = 0;
        }
    }

    /** Each watch outlasts the compactions before the end, unless they have removed an event that the stream owes. */
    private void requireResumable() {
        long owedRevision = watches.values().stream()
                .mapToLong(ModelWatch::nextEventRevision)
                .min()
                .orElseThrow();
        long compacted =
                wasForbidden ? compactedWhenForbidden : model.keySpace().compactRevision();
        long revisionMin = Math.min(owedRevision, compacted);
        for (WatchCreateRequest request : resumptions) {
            session.require(
                    wasAbsent || request.getStartRevision() >= revisionMin,
                    () -> "the end of its stream lets a watch resume from revision " + revisionMin + ", not with "
                            + ClientSession.textOf(request));
        }
    }

    private void onResponse(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        ModelWatch watch = watches.get(response.getWatchId());
        session.require(revision <= model.keySpace().revision(), () -> "no watch is at revision " + revision);
        if (watch == null || response.getCreated() || (response.getCanceled() && response.getCompactRevision() == 0)) {
            if (response.getWatchId() == NO_WATCH && !response.getCreated()) {
                watches.values().forEach(each -> each.onProgress(revision, true));
            }
            answers.add(response);
        } else if (response.getCanceled()) {
            long compacted = response.getCompactRevision();
            session.require(
                    mayLag
                            && watch.startsBefore(compacted)
                            && compacted <= model.keySpace().compactRevision(),
                    () -> watch.describe() + " is not cancelled for a compaction at " + compacted);
            watches.remove(response.getWatchId());
        } else if (response.getEventsCount() == 0) {
            watch.onProgress(revision, false);
        } else {
            watch.onEvents(response);
        }
    }

    private void requireEqual(WatchResponse expected, WatchResponse actual) {
        session.require(
                expected.equals(actual),
                () -> "the watch response " + ClientSession.textOf(expected) + ", not " + ClientSession.textOf(actual));
    }
}
