package dev.binnacle.faults.neighbour;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.faults.neighbour.NeighbourShape.NeighbourHabit;
import io.grpc.ClientCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Acts out a shape at one member. The member may refuse whatever it asks, and it never asks again. */
final class NeighbourClient {
    private static final int OPEN_CALLS_MAX = 64;
    private static final int OPEN_BYTES_MAX = 4_000_000;
    private static final int OPEN_PUTS_MAX = 1_024;
    private static final int OPEN_CREATES_MAX = 1_000;
    private static final int TXN_PUTS_MAX = 128; // etcd's default limit
    private static final int TXN_BYTES_MAX = 500_000;
    private static final long LEASE_SECONDS = 3;
    private static final long PATIENCE_NS = 200_000_000;
    private static final long QUEUE_ROUND_NS = 150_000_000;
    private static final int QUEUE_ROUNDS_PER_COMPACTION = 5;

    private final NeighbourShape shape;
    private final KeyRequests requests;
    private final NeighbourCalls calls;
    private final boolean isKubernetes;
    private final ByteString value;
    private final AtomicLongArray keyRevisions; // only for the writes of Kubernetes
    private final AtomicLong revision = new AtomicLong();
    private final AtomicLong writtenCount = new AtomicLong();
    private final AtomicLong grantedCount = new AtomicLong();
    private final List<WatchingStream> streams = new ArrayList<>();
    private int queueRound;
    private long compactedRevision;
    private long confirmationNs;

    /** @param isKubernetes whether the store takes only the requests of Kubernetes: no leases, sorting or compaction */
    NeighbourClient(NeighbourShape shape, KeyRequests requests, NeighbourCalls calls, boolean isKubernetes) {
        this.shape = shape;
        this.requests = requests;
        this.calls = calls;
        this.isKubernetes = isKubernetes;
        this.keyRevisions = new AtomicLongArray(shape.keys().count());
        byte[] bytes = new byte[shape.keys().valueBytes()];
        new Random(0).nextBytes(bytes);
        this.value = ByteString.copyFrom(bytes);
    }

    /** @param pauseNs for how long a client that pauses stays connected */
    void run(Endpoint endpoint, long pauseNs) {
        calls.step("connect", () -> connect(endpoint));
        calls.step("write", () -> write(shape.keys().count() * shape.keys().revisionCount()));
        calls.step("grant", this::grantLeases);
        long nextRevision = revision.get() + 1;
        if (shape.has(NeighbourHabit.RESUMES_WATCHES)) {
            calls.step("update", () -> write(shape.updateCount()));
            calls.step("watch", () -> watch(nextRevision));
        } else if (shape.has(NeighbourHabit.KEEPS_A_QUEUE)) {
            calls.step("watch", () -> watch(0));
            keepQueue();
        } else {
            calls.step("watch", () -> watch(0));
            calls.step("update", () -> write(shape.updateCount()));
        }
        calls.step("read", this::read);
        if (shape.has(NeighbourHabit.DELETES_ITS_KEYS)) {
            calls.step("delete", this::delete);
        }
        calls.step("receive", () -> calls.awaitSilence(shape.has(NeighbourHabit.PAUSES) ? pauseNs : PATIENCE_NS));
        if (shape.has(NeighbourHabit.COMPACTS) && !isKubernetes) {
            calls.step("compact", this::compact);
        }
        if (!shape.has(NeighbourHabit.LEAVES_AT_ONCE)) {
            calls.step("cancel", () -> {
                streams.forEach(WatchingStream::cancelWatches);
                calls.awaitSilence(PATIENCE_NS);
            });
        }
    }

    /** In each round the watch takes one response, which has at most a third of the events of a round. */
    private void keepQueue() {
        for (queueRound = 1; queueRound <= shape.updateCount() && calls.hasEndedInTime(); queueRound++) {
            long startNs = System.nanoTime();
            // One after the other, so that a put meets a store that is full only for a moment.
            calls.step("update", () -> write(shape.keys().count(), TXN_PUTS_MAX, 1));
            calls.step("delete", this::delete);
            if (queueRound % QUEUE_ROUNDS_PER_COMPACTION == 1) {
                calls.step("compact", this::compact);
            }
            streams.forEach(stream -> stream.call.request(1));
            calls.step("update", () -> calls.pause(startNs + QUEUE_ROUND_NS - System.nanoTime()));
        }
    }

    private void compact() {
        long newest = revision.get();
        if (newest > compactedRevision) {
            compactedRevision = newest;
            var request = CompactionRequest.newBuilder().setRevision(newest).build();
            calls.send(0, KVGrpc.getCompactMethod(), request, response -> {});
        }
    }

    private void connect(Endpoint endpoint) {
        for (int i = 0; i < shape.connectionCount() && calls.awaitFewerThan(OPEN_CALLS_MAX); i++) {
            calls.addConnection(endpoint);
            calls.send(
                    i,
                    KVGrpc.getRangeMethod(),
                    RangeRequest.newBuilder().setKey(key(0)).build(),
                    response -> {});
        }
    }

    private ByteString key(int number) {
        String name = (number % shape.keys().count()) + "-" + queueRound;
        return requests.key(name
                + "k"
                        .repeat(Math.max(
                                0, shape.keys().keyBytes() - requests.key(name).size())));
    }

    /** Takes the keys in turn. */
    private void write(int putCount) {
        if (isKubernetes) {
            changeSingly(putCount, key -> KeyRequests.put(key, value, 0));
            return;
        }
        long recordBytes = shape.keys().recordBytes();
        int batchCount =
                (int) Math.max(1, Math.min(Math.min(TXN_PUTS_MAX, shape.keys().count()), TXN_BYTES_MAX / recordBytes));
        int openCount = (int) Math.max(
                1, Math.min(OPEN_CALLS_MAX, Math.min(OPEN_PUTS_MAX, OPEN_BYTES_MAX / recordBytes) / batchCount));
        write(putCount, batchCount, openCount);
    }

    private void write(int putCount, int batchCount, int openCount) {
        for (int first = 0; first < putCount && calls.awaitFewerThan(openCount); first += batchCount) {
            sendPuts(IntStream.range(first, Math.min(putCount, first + batchCount))
                    .mapToObj(number -> KeyRequests.put(key(number), value, 0))
                    .toList());
        }
    }

    private void sendPuts(List<RequestOp> puts) {
        calls.send(
                0,
                KVGrpc.getTxnMethod(),
                TxnRequest.newBuilder().addAllSuccess(puts).build(),
                response -> onWritten(response.getHeader(), puts.size()));
    }

    private void onWritten(ResponseHeader header, long count) {
        revision.accumulateAndGet(header.getRevision(), Math::max);
        writtenCount.addAndGet(count);
    }

    /** A round over the keys begins when the revisions of the previous one are known. */
    private void changeSingly(int count, Function<ByteString, RequestOp> change) {
        int openCount =
                (int) Math.min(OPEN_CALLS_MAX, OPEN_BYTES_MAX / shape.keys().recordBytes());
        for (int i = 0; i < count && calls.awaitFewerThan(i % shape.keys().count() == 0 ? 1 : openCount); i++) {
            int number = i % shape.keys().count();
            calls.send(
                    0,
                    KVGrpc.getTxnMethod(),
                    KeyRequests.ifUnchanged(key(number), keyRevisions.get(number), change.apply(key(number))),
                    response -> {
                        keyRevisions.set(number, KeyRequests.revisionAfter(response));
                        onWritten(response.getHeader(), response.getSucceeded() ? 1 : 0);
                    });
        }
    }

    private KeyRequests leasedKeys() {
        return new KeyRequests(requests.folder() + "-leased");
    }

    /** Each lease gets one key, and is never renewed. */
    private void grantLeases() {
        LeaseGrantRequest grant =
                LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
        for (int first = 0; first < shape.leaseCount() && !isKubernetes; first += TXN_PUTS_MAX) {
            Queue<Long> leases = new ConcurrentLinkedQueue<>();
            for (int i = first; i < Math.min(shape.leaseCount(), first + TXN_PUTS_MAX); i++) {
                calls.send(0, LeaseGrpc.getLeaseGrantMethod(), grant, response -> leases.add(response.getID()));
            }
            if (!calls.awaitFewerThan(1)) {
                return;
            }
            grantedCount.addAndGet(leases.size());
            sendPuts(leases.stream()
                    .map(lease -> KeyRequests.put(leasedKeys().key(lease.toString()), ByteString.EMPTY, lease))
                    .toList());
        }
    }

    /** Stays until the store has deleted the keys of its leases. */
    void awaitExpiry() {
        AtomicLong leftCount = new AtomicLong(grantedCount.get());
        calls.step("expire", () -> {
            while (calls.awaitFewerThan(1) && leftCount.get() > 0) {
                calls.pause(PATIENCE_NS);
                calls.send(
                        0,
                        KVGrpc.getRangeMethod(),
                        leasedKeys().list().setCountOnly(true).build(),
                        response -> leftCount.set(response.getCount()));
            }
        });
    }

    private void watch(long startRevision) {
        long startNs = System.nanoTime();
        for (int i = 0; i < shape.watchCount(); i++) {
            if (i < shape.connectionCount()) {
                streams.add(new WatchingStream(i));
            }
            WatchingStream stream = streams.get(i % streams.size());
            if (!calls.await(() -> stream.awaitsFewerThan(OPEN_CREATES_MAX))) {
                return;
            }
            WatchCreateRequest.Builder create = shape.has(NeighbourHabit.WATCHES_THE_RANGE)
                    ? requests.watch()
                    : WatchCreateRequest.newBuilder().setKey(key(i));
            if (shape.has(NeighbourHabit.WATCHES_DELETIONS)) {
                create.addFilters(WatchCreateRequest.FilterType.NOPUT);
            }
            stream.create(
                    create.setStartRevision(startRevision).setPrevKv(shape.has(NeighbourHabit.WANTS_PREVIOUS_VALUES)));
        }
        streams.forEach(stream -> calls.await(() -> stream.awaitsFewerThan(1)));
        confirmationNs = System.nanoTime() - startNs;
    }

    /** Some neighbours stand for two clients, of which one must not suffer from the other. */
    void addOwnHarmTo(ServiceRecord record) {
        boolean isLate = confirmationNs >= TimeUnit.SECONDS.toNanos(WellBehavedClient.PATIENCE_SECONDS);
        if (shape.has(NeighbourHabit.WATCHES_DELETIONS) && isLate) {
            record.lost("The watches of the neighbour's stream were not confirmed within "
                    + WellBehavedClient.PATIENCE_SECONDS + " s, so an ordinary watch would have waited behind them.");
        }
        if (shape.has(NeighbourHabit.KEEPS_A_QUEUE)
                && calls.refusalReasons().stream().anyMatch(reason -> reason.contains("database space exceeded"))) {
            record.lost("Beside a slow watch, the store has refused the puts of a small queue for lack of space.");
        }
    }

    private void read() {
        RangeRequest.Builder list = requests.list();
        if (shape.has(NeighbourHabit.SORTS) && !isKubernetes) {
            list.setSortTarget(RangeRequest.SortTarget.VALUE).setSortOrder(RangeRequest.SortOrder.DESCEND);
        }
        List<ClientCall<?, ?>> unread = new ArrayList<>();
        for (int i = 0; i < shape.readCount(); i++) {
            if (shape.has(NeighbourHabit.PAUSES) || shape.has(NeighbourHabit.CANCELS_READS)) {
                ClientCall<RangeRequest, ?> call = calls.open(i, KVGrpc.getRangeMethod(), response -> {}, () -> {});
                call.sendMessage(list.build());
                call.halfClose();
                unread.add(call);
            } else {
                calls.send(i, KVGrpc.getRangeMethod(), list.build(), response -> {});
            }
        }
        if (!unread.isEmpty()) {
            calls.pause(PATIENCE_NS);
        }
        if (shape.has(NeighbourHabit.CANCELS_READS)) {
            unread.forEach(call -> call.cancel("the client has given up", null));
        }
    }

    private void delete() {
        if (isKubernetes) {
            changeSingly(shape.keys().count(), KeyRequests::delete);
        } else {
            calls.send(
                    0,
                    KVGrpc.getDeleteRangeMethod(),
                    DeleteRangeRequest.newBuilder()
                            .setKey(requests.key(""))
                            .setRangeEnd(requests.end())
                            .build(),
                    response -> onWritten(response.getHeader(), response.getDeleted()));
        }
    }

    long writtenCount() {
        return writtenCount.get();
    }

    String describeAccepted() {
        return String.format(
                Locale.ROOT,
                "The member accepted %,d changes of keys, %,d leases and %,d watches.",
                writtenCount.get(),
                grantedCount.get(),
                streams.stream().mapToLong(stream -> stream.watchIds.size()).sum());
    }

    /** The watches of one connection. Even a client that pauses reads until they are all confirmed. */
    private final class WatchingStream {
        private final Queue<Long> watchIds = new ConcurrentLinkedQueue<>();
        private final AtomicInteger unconfirmedCount = new AtomicInteger();
        private final ClientCall<WatchRequest, WatchResponse> call;
        private volatile boolean hasEnded;

        WatchingStream(int connection) {
            call = calls.open(connection, WatchGrpc.getWatchMethod(), this::onResponse, () -> hasEnded = true);
            if (!shape.has(NeighbourHabit.PAUSES) && !shape.has(NeighbourHabit.KEEPS_A_QUEUE)) {
                call.request(Integer.MAX_VALUE);
            }
        }

        boolean awaitsFewerThan(int count) {
            return hasEnded || unconfirmedCount.get() < count;
        }

        void create(WatchCreateRequest.Builder request) {
            unconfirmedCount.incrementAndGet();
            call.request(1);
            call.sendMessage(WatchRequest.newBuilder().setCreateRequest(request).build());
        }

        private void onResponse(WatchResponse response) {
            if (response.getCompactRevision() != 0 && !shape.has(NeighbourHabit.KEEPS_A_QUEUE)) {
                calls.countRefusal("a watch was cancelled by a compaction");
            }
            if (!response.getCreated()) {
                readOneMore();
                return;
            }
            if (response.getCanceled()) {
                calls.countRefusal(response.getCancelReason());
            } else {
                watchIds.add(response.getWatchId());
            }
            unconfirmedCount.decrementAndGet();
        }

        private void readOneMore() {
            if (shape.has(NeighbourHabit.PAUSES)) {
                call.request(1);
            }
        }

        void cancelWatches() {
            watchIds.forEach(id -> call.sendMessage(WatchRequest.newBuilder()
                    .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                    .build()));
        }
    }
}
