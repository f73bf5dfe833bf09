package dev.binnacle.testing.recording;

import com.google.protobuf.ByteString;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.testing.server.Poll;
import dev.binnacle.translation.ProtoReader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The changes of each revision, from watches of all keys. The checker needs the writer of every revision, and the
 * recorded calls do not have them all: leases expire, locks and elections write on the member, and responses get lost.
 * Every member is watched all the time, because a compaction removes what was not read before. Thread-safe.
 */
public final class ChangeLog {
    private static final ByteString ALL_KEYS = ByteString.copyFromUtf8("\0");
    private static final long INITIAL_REVISION_MAX = 1_000_000;

    /** Changes the empty key, which no request can name. */
    private static final List<EtcdRequest.Step> INVISIBLE_CHANGE =
            List.of(new EtcdRequest.Put("", "(before the snapshot)", 0));

    private final Map<Integer, ClientCall<WatchRequest, WatchResponse>> watches = new ConcurrentHashMap<>();

    // guarded by this
    private final NavigableMap<Long, List<EtcdRequest.Step>> changes = new TreeMap<>();
    private RangeResponse initial = RangeResponse.getDefaultInstance();
    private long sizeBytes;
    private boolean hasClockMoved;
    private boolean mayCompactUnrecorded;
    private boolean mayBeEtcd;

    /** @param allKeys read before any client has connected */
    public synchronized void startAt(RangeResponse allKeys) {
        initial = allKeys;
    }

    /** From now on, a lease may end before its time to live has passed. */
    public synchronized void noteClockMove() {
        hasClockMoved = true;
    }

    synchronized boolean hasClockMoved() {
        return hasClockMoved;
    }

    /** From now on, the store may be compacted without a recorded call. */
    public synchronized void noteUnrecordedCompactions() {
        mayCompactUnrecorded = true;
    }

    synchronized boolean mayCompactUnrecorded() {
        return mayCompactUnrecorded || initialRevision() > 1;
    }

    /** The members run a program that the user has named. */
    public synchronized void noteOtherProgram() {
        mayBeEtcd = true;
    }

    synchronized boolean mayBeEtcd() {
        return mayBeEtcd;
    }

    synchronized long initialRevision() {
        return initial.getHeader().getRevision();
    }

    synchronized long lastRevision() {
        return initialRevision() + changes.size();
    }

    /** Watches a member, unless it is watched already. */
    public void follow(int member, Channel channel) {
        ClientCall<WatchRequest, WatchResponse> call =
                channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT.withWaitForReady());
        if (watches.putIfAbsent(member, call) != null) {
            return;
        }
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(WatchResponse response) {
                        if (!add(response.getEventsList()) || response.getCanceled()) {
                            call.cancel("the watch has ended", null);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        watches.remove(member, call);
                    }
                },
                new Metadata());
        call.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ALL_KEYS)
                        .setRangeEnd(ALL_KEYS)
                        .setStartRevision(lastRevision() + 1))
                .build());
        call.request(Integer.MAX_VALUE);
    }

    public void unfollow(int member) {
        ClientCall<?, ?> call = watches.remove(member);
        if (call != null) {
            call.cancel("the member stops", null);
        }
    }

    /** Returns whether there is room for more. */
    synchronized boolean add(List<Event> events) {
        long known = lastRevision();
        for (Event event : events) {
            KeyValue key = event.getKv();
            if (key.getModRevision() > known) {
                sizeBytes += CallRecorder.OVERHEAD_BYTES + event.getSerializedSize();
                changes.computeIfAbsent(key.getModRevision(), revision -> new ArrayList<>())
                        .add(
                                event.getType() == Event.EventType.PUT
                                        ? put(key)
                                        : new EtcdRequest.Delete(
                                                ProtoReader.BINARY.text(key.getKey()), EtcdRequest.SINGLE));
            }
        }
        return sizeBytes <= CallRecorder.SIZE_BYTES_MAX;
    }

    private static EtcdRequest.Put put(KeyValue key) {
        return new EtcdRequest.Put(
                ProtoReader.BINARY.text(key.getKey()), ProtoReader.BINARY.text(key.getValue()), key.getLease());
    }

    /** Waits for a revision, and returns the changes of all revisions up to it. */
    NavigableMap<Long, List<EtcdRequest.Step>> through(long revision) {
        Poll.until("the changes of revision " + revision, () -> lastRevision() >= revision || watches.isEmpty());
        synchronized (this) {
            if (lastRevision() < revision) {
                throw new AssertionError("the history is incomplete: "
                        + (sizeBytes > CallRecorder.SIZE_BYTES_MAX
                                ? CallRecorder.TOO_LARGE
                                : "no running member has the changes of revision " + (lastRevision() + 1)
                                        + "; call heal() first"));
            }
            NavigableMap<Long, List<EtcdRequest.Step>> all = changesBeforeStart();
            all.putAll(changes.headMap(revision, true));
            return all;
        }
    }

    /**
     * The checker starts with an empty store. These changes lead to the initial keys with their revisions and versions.
     */
    private NavigableMap<Long, List<EtcdRequest.Step>> changesBeforeStart() {
        if (initialRevision() > INITIAL_REVISION_MAX) {
            throw new AssertionError("the history cannot be checked: the snapshot has revision " + initialRevision()
                    + ", and the limit is " + INITIAL_REVISION_MAX);
        }
        NavigableMap<Long, List<EtcdRequest.Step>> before = new TreeMap<>();
        for (KeyValue key : initial.getKvsList()) {
            EtcdRequest.Put put = put(key);
            for (long version = 1; version <= key.getVersion(); version++) {
                long revision =
                        version == key.getVersion() ? key.getModRevision() : key.getCreateRevision() + version - 1;
                before.computeIfAbsent(revision, each -> new ArrayList<>()).add(put);
            }
        }
        for (long revision = 2; revision <= initialRevision(); revision++) {
            before.putIfAbsent(revision, INVISIBLE_CHANGE);
        }
        return before;
    }
}
