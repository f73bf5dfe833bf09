package dev.binnacle.etcd.shapes;

import static dev.binnacle.etcd.fixture.TestServer.utf8;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.grpc.OpenCalls;
import dev.binnacle.etcd.grpc.UsualCall;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Services that do nothing wrong, and that the previous release has served in the same heap: none may be refused. As
 * in jetcd, each of their watches has a stream of its own. The store grows beside them, and a job then deletes its keys
 * and compacts at once.
 */
final class ServicesRun {
    private static final long HEAP_BYTES = 16 << 20;
    private static final int STREAM_COUNT_MAX = 550;
    private static final byte[] NO_VALUE = {};

    private final SplittableRandom random;
    private final ShapeMeter meter;
    private final KeySpace store = KeySpace.open(new FlatBackend(), new StoreConfig(HEAP_BYTES / 4, 256 << 10, 0));
    private final SteppedServer server = new SteppedServer(
            new ServerConfig.ServerLimits(1 << 20, 128, 1000, 2, HEAP_BYTES),
            store,
            TokenProvider.simple(Duration.ofDays(1)));
    private final List<Service> services;
    private int refusedCount;
    private int cancelledCount;

    ServicesRun(long seed, ShapeMeter meter) {
        this.random = new SplittableRandom(seed).split();
        this.meter = meter;
        this.services =
                Stream.generate(Service::new).limit(random.nextInt(1, 12)).toList();
    }

    private final class Service {
        private final ClientConnection connection = new ClientConnection();
        private final Map<Boolean, OpenCalls.Group> callsByIsWatch = new HashMap<>();

        /** Returns what the connection does when the call ends. */
        Runnable admit(MethodDescriptor<?, ?> method) {
            server.connection = connection;
            OpenCalls.Group calls = callsByIsWatch.computeIfAbsent(
                    method.equals(WatchGrpc.getWatchMethod()),
                    _ -> new OpenCalls.Group(server.memory.of(Share.WATCHES), connection));
            if (calls.tryAdd(UsualCall.SIZE_BYTES)) {
                return () -> calls.release(UsualCall.SIZE_BYTES);
            }
            refusedCount++;
            return () -> {};
        }

        SteppedCall<WatchRequest, WatchResponse> watch(String key, String end, boolean closes) {
            Runnable release = admit(WatchGrpc.getWatchMethod());
            var stream = server.open(WatchGrpc.getWatchMethod());
            stream.passResponsesTo(response -> cancelledCount += response.getCanceled() && !closes ? 1 : 0);
            stream.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(utf8(key))
                            .setRangeEnd(utf8(end))
                            .setPrevKv(random.nextBoolean()))
                    .build());
            refusedCount += stream.outcome().equals("open") ? 0 : 1;
            if (closes) {
                stream.send(WatchRequest.newBuilder()
                        .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                        .build());
                stream.halfClose();
            }
            stream.whenClosed(release);
            return stream;
        }

        void put() {
            Runnable release = admit(KVGrpc.getPutMethod());
            var call = server.call(KVGrpc.getPutMethod(), TestServer.putRequest("state", "up"));
            refusedCount += call.outcome().equals("OK") ? 0 : 1;
            release.run();
        }
    }

    void run() {
        boolean closesOthers = random.nextBoolean();
        for (int number = random.nextInt(STREAM_COUNT_MAX); number >= 0; number--) {
            Service service = services.get(number % services.size());
            service.watch("config/" + number, "", false);
            if (closesOthers) {
                service.watch("job/" + number, "", true);
            }
        }
        meter.requireAtMost("refused watches of services", (long) refusedCount + cancelledCount, 0);
        long keyBytes = grow();
        services.forEach(Service::put);
        meter.requireAtMost("refused calls of services in a grown store", refusedCount, 0);
        deleteAndCompact(keyBytes);
    }

    /** Returns the size of all keys. */
    private long grow() {
        int keyCount = random.nextInt(500, 3_000);
        long indexBytes = Share.indexBytesMax(HEAP_BYTES) * random.nextInt(1, 90) / 100;
        String padding = "-".repeat((int) (indexBytes / keyCount));
        for (int number = 0; number < keyCount; number++) {
            server.member.applyNow(put("old/" + number + padding));
        }
        return (long) keyCount * padding.length();
    }

    private static TxnOp.Put put(String key) {
        return new TxnOp.Put(utf8(key).toByteArray(), NO_VALUE, 0, false, false, false);
    }

    private void deleteAndCompact(long keyBytes) {
        var readers = services.stream()
                .limit(2)
                .map(service -> service.watch("old/", "old0", false))
                .toList();
        long markRevision = server.member.view().revision() + 2;
        server.member.applyInOneBatch(
                new TxnOp.DeleteRange(
                        new KeyRange(utf8("old/").toByteArray(), utf8("old0").toByteArray()), false),
                put("cleaned"),
                new Command.Compact(markRevision));
        server.run();
        server.advanceMs(100);
        meter.requireAtMost("reading watches that a compaction has cancelled", cancelledCount, 0);
        readers.forEach(reader -> meter.requireAtMost(
                "bytes of deletes that a reading watch lacks", keyBytes - reader.receivedBytes(), 0));
        meter.requireAtMost(
                "revisions that stay after the watches have read them",
                markRevision - store.finishedCompactRevision(),
                0);
    }
}
