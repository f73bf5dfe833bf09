package dev.binnacle.etcd.shapes;

import static dev.binnacle.etcd.fixture.TestServer.utf8;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchProgressRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.connection.FullSocket;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.shapes.Shape.Habit;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.lease.LeaseClock;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One client of a {@link Shape} and a well-behaved one, on the real store and services with the limits of a small heap.
 */
final class ShapeRun {
    private static final long HEAP_BYTES = 32 << 20;
    private static final int BYTES_PER_UNIT = 32;
    private static final int ROUND_COUNT_MAX = 2_000;
    private static final long LEASE_SECONDS = 60;
    private static final long KEPT_SECONDS_MAX = 2;
    private static final long WAITED_SECONDS_MAX = ClientMemory.STALL.toSeconds() + 3;

    /** So many that the list of the other client has to wait for its turn. */
    private static final int OTHER_KEY_COUNT = 20;

    private final Shape shape;
    private final FlatBackend backend = new FlatBackend();
    private final KeySpace store = KeySpace.open(backend, new StoreConfig(HEAP_BYTES / 4, 256 << 10, 0));
    private final SteppedServer server = new SteppedServer(
            new ServerConfig.ServerLimits(1 << 20, 128, 1000, 2, HEAP_BYTES),
            store,
            TokenProvider.simple(Duration.ofDays(1)));
    private final List<ClientConnection> connections;
    private final List<SteppedCall<WatchRequest, WatchResponse>> streams = new ArrayList<>();
    private final List<SteppedCall<RangeRequest, RangeResponse>> lists = new ArrayList<>();
    private final ShapeMeter meter = new ShapeMeter(this::jobUnits);
    private long requestedUnits;
    private int progressCount;

    ShapeRun(Shape shape) {
        this.shape = shape;
        this.connections = Stream.generate(ClientConnection::new)
                .limit(shape.connectionCount())
                .toList();
    }

    private long jobUnits() {
        long receivedBytes = Stream.concat(streams.stream(), lists.stream())
                .mapToLong(call -> call.receivedBytes() + call.unreadPartBytes())
                .sum();
        return requestedUnits + receivedBytes / BYTES_PER_UNIT;
    }

    ShapeMeter run(boolean measuresHeap) {
        long emptyBytes = measuresHeap ? ShapeMeter.liveBytes() : 0;
        meter.measure("writing", this::write);
        meter.measure("asking for leases", this::askForLeases);
        meter.measure("listing", this::list);
        meter.measure("opening watches", this::watch);
        meter.measure("watching", () -> {
            changeWatchedKeys();
            if (measuresHeap) {
                checkHeap(ShapeMeter.liveBytes() - emptyBytes);
            }
            checkWellBehavedClient();
            readAllEvents();
        });
        meter.measure("leaving", this::leave);
        meter.measure("expiring", this::letLeasesExpire);
        meter.requireAtMost("reserved bytes after all have left", server.reservedBytes(), 0);
        meter.requireAtMost(
                "the index after a restart",
                KeySpace.open(backend, StoreConfig.DEFAULT).heapBytes(),
                store.heapBytes());
        checkQuietWatch();
        return meter;
    }

    private String key(int number) {
        return "k/" + (1_000_000 + number) + "-".repeat(shape.keyBytes() - 9);
    }

    private void apply(Command command, int keyCount) {
        long indexBytes = store.heapBytes();
        long allocatedBytes = ShapeMeter.allocatedBytes();
        server.member.applyNow(command);
        meter.requireAtMost(
                "bytes allocated for one command",
                ShapeMeter.allocatedBytes() - allocatedBytes,
                HEAP_BYTES / 2 + 4_000L * keyCount);
        meter.requireAtMost(
                "growth of the index by one command",
                store.heapBytes() - indexBytes,
                512 + shape.keyBytes() + indexBytes / 64);
        requestedUnits += keyCount;
        server.run();
    }

    private void put(String key, long leaseId) {
        apply(new TxnOp.Put(utf8(key).toByteArray(), new byte[shape.valueBytes()], leaseId, false, false, false), 1);
    }

    private void write() {
        IntStream.rangeClosed(1, shape.leaseCount()).forEach(id -> apply(new Command.LeaseGrant(id, LEASE_SECONDS), 1));
        for (int number = 0; number < shape.keyCount(); number++) {
            put(key(number), shape.leaseCount() == 0 ? 0 : 1 + number % shape.leaseCount());
        }
        rewrite();
        if (shape.has(Habit.COMPACTS)) {
            apply(
                    new Command.Compact(server.member.view().revision() - shape.rewriteCount() / 2),
                    shape.keyCount() + shape.rewriteCount());
        }
    }

    private void rewrite() {
        for (int count = 0; count < shape.rewriteCount(); count++) {
            String key = key(count % shape.hotKeyCount());
            if (shape.has(Habit.RECREATES_KEYS) && count % 7 == 0) {
                apply(new TxnOp.DeleteRange(KeyRange.single(utf8(key).toByteArray()), false), 1);
            }
            put(key, 0);
        }
    }

    private void askForLeases() {
        for (int id = 1; id <= shape.leaseCount(); id++, requestedUnits++) {
            server.call(
                            LeaseGrpc.getLeaseTimeToLiveMethod(),
                            LeaseTimeToLiveRequest.newBuilder().setID(id).build())
                    .response();
        }
    }

    private static RangeRequest.Builder prefix(String name) {
        return RangeRequest.newBuilder().setKey(utf8(name + "/")).setRangeEnd(utf8(name + "0"));
    }

    private void list() {
        RangeRequest.Builder all = prefix("k");
        if (shape.has(Habit.SORTS_BY_VALUE)) {
            all.setSortTarget(RangeRequest.SortTarget.VALUE).setSortOrder(RangeRequest.SortOrder.ASCEND);
        }
        for (int number = 0; number < OTHER_KEY_COUNT; number++) {
            apply(new TxnOp.Put(utf8("other/" + number).toByteArray(), new byte[0], 0, false, false, false), 1);
        }
        if (shape.has(Habit.CANCELS)) {
            all.setRevision(server.member.view().revision()); // such a list still waits when its client gives it up
        }
        server.reads.isPaused = true;
        for (int number = 0; number < shape.listCount(); number++) {
            server.connection = connections.get(number % connections.size());
            lists.add(server.call(KVGrpc.getRangeMethod(), all.build(), shape.has(Habit.PAUSES) ? 0 : 1));
            lists.get(number).passResponsesTo(response -> {});
            requestedUnits +=
                    shape.has(Habit.CANCELS) ? 1 : shape.keyCount() * (1L + shape.valueBytes() / BYTES_PER_UNIT);
        }
        if (shape.has(Habit.CANCELS)) {
            lists.forEach(SteppedCall::cancel);
        }
        server.connection = null;
        var other = server.call(KVGrpc.getRangeMethod(), prefix("other").build());
        int turnCount = 0;
        for (; !other.outcome().equals("OK"); turnCount++) {
            server.step(server.reads);
        }
        meter.requireAtMost("turns until the list of another client", turnCount, connections.size() + 1L);
        server.resume(server.reads);
        waitBesidePausedLists();
        lists.stream().filter(call -> call.outcome().equals("open")).forEach(SteppedCall::cancel);
    }

    /** A large list of another client may have to wait until the paused readers have stalled, but no longer. */
    private void waitBesidePausedLists() {
        var other = server.call(KVGrpc.getRangeMethod(), prefix("k").build(), 0);
        other.passResponsesTo(response -> {});
        other.receiveAll();
        requestedUnits += shape.keyCount();
        Map<SteppedCall<?, ?>, FullSocket> sockets = new HashMap<>();
        Map<SteppedCall<?, ?>, Integer> resetSeconds = new HashMap<>();
        int waitedSeconds = 0;
        int keptSeconds = 0;
        for (int second = 0; second < 100; second++) {
            waitedSeconds += other.outcome().equals("OK") ? 0 : 1;
            server.advanceMs(1_000);
            meter.requireAtMost(
                    "bytes in the buffers of paused readers",
                    lists.stream().mapToLong(SteppedCall::unreadPartBytes).sum(),
                    server.reservedBytes());
            for (var call : lists) {
                if (call.isReset() && !call.isCancelled()) {
                    FullSocket socket = sockets.computeIfAbsent(call, reset -> new FullSocket());
                    socket.advanceMs(1_000);
                    keptSeconds = Math.max(keptSeconds, resetSeconds.merge(call, 1, Integer::sum));
                    if (!socket.isOpen()) {
                        call.cancel();
                    }
                }
            }
        }
        lists.add(other);
        meter.requireAtMost("seconds for which a reset list keeps its buffers", keptSeconds, KEPT_SECONDS_MAX);
        meter.requireAtMost("seconds until the large list of another client", waitedSeconds, WAITED_SECONDS_MAX);
    }

    private static WatchRequest create(WatchCreateRequest.Builder watch) {
        return WatchRequest.newBuilder().setCreateRequest(watch).build();
    }

    private static WatchCreateRequest.Builder range(String key, String end) {
        return WatchCreateRequest.newBuilder().setKey(utf8(key)).setRangeEnd(utf8(end));
    }

    private void watch() {
        for (ClientConnection connection : connections) {
            server.connection = connection;
            var stream = server.open(WatchGrpc.getWatchMethod());
            stream.passResponsesTo(
                    response -> progressCount += response.getWatchId() == -1 && !response.getCreated() ? 1 : 0);
            stream.send(create(range("unused", "")));
            streams.add(stream);
        }
        server.connection = null;
        long start = shape.has(Habit.WATCHES_THE_PAST)
                ? Math.max(1, server.member.view().compactRevision())
                : 0;
        for (int number = 0; number < shape.watchCount(); number++, requestedUnits++) {
            String own = key(number % shape.keyCount());
            WatchCreateRequest.Builder watch = switch (shape.watched()) {
                case OWN_KEY -> range(own, "");
                case OWN_RANGE -> range(own, own + "z");
                case SAME_KEY -> range(key(0), "");
                case SAME_PREFIX -> range("k/", "k0");
                case OVERLAPPING_RANGES -> range("k/", "k0" + number);
                case UNUSED_PREFIX -> range("unused/", "unused0");
            };
            streams.get(number % streams.size())
                    .send(create(watch.setStartRevision(start).setPrevKv(shape.has(Habit.WANTS_PREVIOUS))));
            server.member.watchedKeys.clear();
        }
    }

    private void changeWatchedKeys() {
        if (shape.has(Habit.PAUSES)) {
            streams.forEach(stream -> stream.receive(0));
        }
        rewrite();
        apply(new TxnOp.DeleteRange(KeyRange.all(), false), shape.keyCount());
    }

    /** A deleted key takes a quarter more, and the watches share a thirty-second of the heap for recent events. */
    private void checkHeap(long liveBytes) {
        long accountedBytes = store.heapBytes() * 5 / 4 + server.reservedBytes() + HEAP_BYTES / 32;
        meter.requireAtMost("the measured heap", liveBytes, accountedBytes + (1 << 20));
        meter.requireAtMost("the accounted heap", accountedBytes, HEAP_BYTES);
    }

    /** No time passes, so it does not wait for the end of a paused client. */
    private void checkWellBehavedClient() {
        var watch = server.open(WatchGrpc.getWatchMethod());
        watch.send(create(range("other", "")));
        var put = server.call(KVGrpc.getPutMethod(), TestServer.putRequest("other", "v".repeat(2_000)));
        var read = server.call(KVGrpc.getRangeMethod(), TestServer.rangeRequest("other"));
        int servedCount = watch.responses().size()
                + put.responses().size()
                + read.responses().size();
        meter.requireAtMost("responses that the well-behaved client lacks", 4L - servedCount, 0);
        watch.cancel();
    }

    /** A stream reports its progress only when all its watches have all their events. */
    private void readAllEvents() {
        streams.forEach(SteppedCall::receiveAll);
        WatchRequest progress = WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build();
        for (int round = 0; round < ROUND_COUNT_MAX && progressCount < streams.size(); round++) {
            server.advanceMs(100);
            progressCount = 0;
            streams.forEach(stream -> stream.send(progress));
        }
        meter.requireAtMost("streams that read and lack events", (long) streams.size() - progressCount, 0);
    }

    private void leave() {
        for (int id = shape.watchCount() / streams.size(); shape.has(Habit.CANCELS) && id > 0; id--) {
            streams.get(0)
                    .send(WatchRequest.newBuilder()
                            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                            .build());
        }
        streams.forEach(SteppedCall::cancel);
        requestedUnits += shape.watchCount();
    }

    /** All leases of the client expire together, and the lock of another client a second later. */
    private void letLeasesExpire() {
        long lockId = shape.leaseCount() + 1L;
        apply(new Command.LeaseGrant(lockId, LEASE_SECONDS + 1), 1);
        List<Long> revoked = server.member.advanceSeconds(LEASE_SECONDS + 1);
        requestedUnits += shape.leaseCount();
        meter.requireAtMost("expired leases that wait for a timer", lockId - revoked.size(), 0);
        meter.requireAtMost(
                "revokes before that of another client's lock",
                revoked.indexOf(lockId),
                LeaseClock.REVOKES_PER_SCAN_MAX);
    }

    /** Two watches of one slow stream are behind: one by all rewrites, and one by a single event. */
    private void checkQuietWatch() {
        server.member.queuedCountMax = 1;
        var stream = server.open(WatchGrpc.getWatchMethod());
        List<Long> watchIds = new ArrayList<>();
        stream.passResponsesTo(response -> watchIds.add(response.getWatchId()));
        stream.send(create(range("k/", "k0")));
        stream.send(create(range("quiet", "")));
        stream.receive(0);
        watchIds.clear();
        rewrite();
        put("quiet", 0);
        stream.receiveAll();
        for (int burst = 0; burst < 2; burst++) { // for so short a queue, each response is one
            server.advanceMs(1);
        }
        meter.requireAtMost(
                "responses before that of a quiet watch",
                watchIds.contains(1L) ? watchIds.indexOf(1L) : Long.MAX_VALUE,
                2);
    }
}
