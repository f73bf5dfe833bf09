package dev.binnacle.faults.client;

import com.google.protobuf.ByteString;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchProgressRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Opens one watch on a stream of its own and records all responses. */
public final class WatchRecorder implements ClientResponseObserver<WatchRequest, WatchResponse> {
    private static final long WHOLE_STREAM = -1; // the watch id of an answer to a request for progress

    private final List<Watch.Response> responses = new ArrayList<>(); // guarded by this
    private @Nullable ClientCallStreamObserver<WatchRequest> requests;
    private long receivedRevision; // guarded by this
    private long createdRevision; // guarded by this
    private boolean isEnded; // guarded by this
    private OptionalLong createdNanoTime = OptionalLong.empty(); // guarded by this
    private final String key;
    private final String end;
    private final long start;

    WatchRecorder(String key, String end, long start) {
        this.key = key;
        this.end = end;
        this.start = start;
    }

    /** Starts a watch with previous values from {@code key} (inclusive) to {@code end} (exclusive). */
    public static WatchRecorder open(MemberClient member, String key, String end, long start) {
        WatchRecorder stream = new WatchRecorder(key, end, start);
        var requests = member.watchStub().watch(stream);
        requests.onNext(WatchRequest.newBuilder()
                .setCreateRequest(createRequest(key, end, start))
                .build());
        return stream;
    }

    static WatchCreateRequest.Builder createRequest(String key, String end, long start) {
        return WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .setStartRevision(start)
                .setProgressNotify(true)
                .setPrevKv(true);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
        requests = stream;
    }

    /**
     * The progress of the whole stream speaks only of the watches whose creation the stream has confirmed. etcd may
     * send it earlier, while it still holds back the events of this watch, and its client then does not pass it on.
     */
    @Override
    public synchronized void onNext(WatchResponse response) {
        boolean coversThisWatch = response.getWatchId() != WHOLE_STREAM || createdNanoTime.isPresent();
        MemberClient.READER
                .response(response)
                .filter(read -> !read.isProgress() || coversThisWatch)
                .ifPresent(this::add);
        isEnded |= response.getCanceled();
        if (response.getCreated() && createdNanoTime.isEmpty()) {
            createdNanoTime = OptionalLong.of(System.nanoTime());
            createdRevision = response.getHeader().getRevision();
        }
        notifyAll();
    }

    /** In etcd, the header has the revision of the store, which is ahead of the events while a watch catches up. */
    private void add(Watch.Response response) {
        responses.add(response);
        if (response.isProgress()) {
            receivedRevision = Math.max(receivedRevision, response.revision());
        }
        for (Watch.Event event : response.events()) {
            receivedRevision = Math.max(receivedRevision, event.keyValue().mod());
        }
    }

    @Override
    public synchronized void onError(Throwable error) {
        isEnded = true;
        notifyAll();
    }

    @Override
    public synchronized void onCompleted() {
        isEnded = true;
        notifyAll();
    }

    /** Requests a progress notification. */
    public void requestProgress() {
        if (requests != null && !isEnded()) {
            requests.onNext(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        }
    }

    /** The last revision that the watch has received. */
    public synchronized long receivedRevision() {
        return receivedRevision;
    }

    /** The {@link System#nanoTime} at which the member confirmed the creation of the watch, if it has. */
    public synchronized OptionalLong createdNanoTime() {
        return createdNanoTime;
    }

    /** The revision in the header of the answer to the create request; 0 until then. */
    public synchronized long createdRevision() {
        return createdRevision;
    }

    public long start() {
        return start;
    }

    /** The watch with the responses that it has received so far. */
    public synchronized Watch watch() {
        return new Watch(key, end, start, true, responses);
    }

    /** Whether the watch was canceled, or its stream has ended. */
    public synchronized boolean isEnded() {
        return isEnded;
    }

    /**
     * Waits until the watch has received this revision, the stream has ended or the time is up. Returns false if the
     * time is up.
     */
    public synchronized boolean await(long revision, long timeoutMs) {
        long deadlineNs = System.nanoTime() + timeoutMs * 1_000_000;
        try {
            for (long leftMs = timeoutMs; leftMs > 0; leftMs = (deadlineNs - System.nanoTime()) / 1_000_000) {
                if (isEnded || receivedRevision >= revision) {
                    return true;
                }
                wait(leftMs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return isEnded || receivedRevision >= revision;
    }

    /** Cancels the watch and returns the responses received so far. */
    public List<Watch.Response> close() {
        if (requests != null) {
            requests.cancel("done", null);
        }
        synchronized (this) {
            return List.copyOf(responses);
        }
    }
}
