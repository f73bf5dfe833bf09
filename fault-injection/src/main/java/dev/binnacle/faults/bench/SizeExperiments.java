package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Experiments with a given number of keys, watchers or leases. */
final class SizeExperiments {
    private static final int PUTS_PER_TRANSACTION = 100;
    private static final int KEYS_PER_PAGE = 10_000;
    private static final int WATCH_STREAMS_MAX = 100;
    private static final int WATCHED_PUTS_PER_SECOND = 500;
    private static final int WATCH_TIMEOUT_S = 60;
    /** etcd revokes at most this many expired leases a second. */
    private static final int REVOKES_PER_SECOND = 1000;

    private SizeExperiments() {}

    /**
     * One member with many keys: writes them, reads them in pages, restarts twice, and compacts after their deletion.
     */
    static Experiment keys(int count) {
        BenchCase fill = Experiment.caseWithoutLoad("fill-" + count, "fill");
        BenchCase list = Experiment.caseWithoutLoad("list-" + count, "list");
        BenchCase afterKill = Experiment.caseWithoutLoad("restart-killed-" + count, "restart");
        BenchCase restart = Experiment.caseWithoutLoad("restart-" + count, "restart");
        BenchCase compact = Experiment.caseWithoutLoad("compact-" + count, "compact");
        return new Experiment(List.of(fill, list, afterKill, restart, compact), 1, (cluster, recorder) -> {
            recorder.recordTime(
                    fill, Metric.DURATION_MS, writeKeys(cluster.leader(), count).measuredNs() / 1e6);
            recorder.recordDuration(list, () -> readKeys(cluster.leader(), count));
            recorder.recordDuration(afterKill, () -> cluster.restart(BenchMember::kill));
            recorder.recordDuration(restart, () -> cluster.restart(BenchMember::stop));
            deleteKeys(cluster.leader(), count);
            recorder.recordDuration(compact, cluster::compact);
        });
    }

    /** Keys sort as their numbers do. */
    private static String key(long number) {
        return "key/" + (100_000_000 + number);
    }

    private static LoadResult writeKeys(BenchMember member, int count) throws IOException, InterruptedException {
        KVGrpc.KVStub keys = KVGrpc.newStub(member.channel());
        ByteString value = BenchRequests.value(BenchPlan.VALUE_BYTES);
        long stride = 7919; // a prime: every key is written once, and not in the order of the keys
        return ClientLoad.runCounted(10, count / PUTS_PER_TRANSACTION, (client, number) -> {
            TxnRequest.Builder request = TxnRequest.newBuilder();
            for (int put = 0; put < PUTS_PER_TRANSACTION; put++) {
                request.addSuccess(
                        BenchRequests.put(key((number * PUTS_PER_TRANSACTION + put) * stride % count), value));
            }
            return ClientLoad.call(keys::txn, request.build());
        });
    }

    /** As the API server of Kubernetes lists: each page asks for all remaining keys, with a limit. */
    private static void readKeys(BenchMember member, int count) throws IOException {
        for (int first = 0; first < count; first += KEYS_PER_PAGE) {
            RangeResponse page = member.keyValueStub()
                    .range(BenchRequests.getFolder("key")
                            .setKey(ByteString.copyFromUtf8(key(first)))
                            .setLimit(KEYS_PER_PAGE)
                            .build());
            if (page.getKvsCount() != KEYS_PER_PAGE) {
                throw new IOException("a page has " + page.getKvsCount() + " keys instead of " + KEYS_PER_PAGE);
            }
        }
    }

    private static void deleteKeys(BenchMember member, int count) {
        for (int first = 0; first < count; first += KEYS_PER_PAGE) {
            member.keyValueStub()
                    .deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key(first)))
                            .setRangeEnd(ByteString.copyFromUtf8(key(first + KEYS_PER_PAGE)))
                            .build());
        }
    }

    /** Puts at a fixed rate, with the watchers spread over the keys. The load ends when all events have arrived. */
    static Experiment watchers(int count) {
        BenchCase benchCase = new BenchCase(
                "watch-" + count,
                "watch-" + count,
                new BenchCase.OpenLoop(WATCHED_PUTS_PER_SECOND),
                BenchPlan.VALUE_BYTES);
        return new Experiment(List.of(benchCase), Experiment.WARM_CLUSTER, (cluster, recorder) -> {
            BenchMember member = recorder.target();
            Semaphore received = new Semaphore(0);
            List<StreamObserver<WatchRequest>> streams = createWatchers(member, count, received);
            await(received, count);
            CaseRecorder.Load puts =
                    RequestExperiments.load(member, PreparedRequest.puts(BenchPlan.VALUE_BYTES), benchCase.load());
            recorder.recordWarmLoad(benchCase, 0, (warmUpNs, measureNs) -> {
                LoadResult result = puts.run(warmUpNs, measureNs);
                await(received, (int) (result.totalOk() * count / PreparedRequest.KEY_COUNT));
                return result;
            });
            streams.forEach(stream -> stream.onError(new CancellationException()));
        });
    }

    /** @param received gets a permit for each created watcher and for each event */
    private static List<StreamObserver<WatchRequest>> createWatchers(
            BenchMember member, int count, Semaphore received) {
        StreamObserver<WatchResponse> responses = ClientLoad.observer(
                response -> received.release(response.getCreated() ? 1 : response.getEventsCount()),
                failure -> {}); // shows as missing events
        List<StreamObserver<WatchRequest>> streams = Stream.generate(
                        () -> WatchGrpc.newStub(member.channel()).watch(responses))
                .limit(Math.min(count, WATCH_STREAMS_MAX))
                .toList();
        for (int watcher = 0; watcher < count; watcher++) {
            streams.get(watcher * streams.size() / count)
                    .onNext(WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8(PreparedRequest.key(watcher))))
                            .build());
        }
        return streams;
    }

    private static void await(Semaphore received, int count) throws IOException, InterruptedException {
        if (!received.tryAcquire(count, WATCH_TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new IOException("watchers received " + received.availablePermits() + " of " + count + " responses");
        }
    }

    /** Grants leases with one key each, and waits until all have expired. 100,000 of them end within a minute. */
    static Experiment leases(int count) {
        BenchCase benchCase = Experiment.caseWithoutLoad("leases-" + count, "leases");
        int ttlRangeS = Math.max(1, count / 2000);
        return new Experiment(List.of(benchCase), Experiment.WARM_CLUSTER, (cluster, recorder) -> {
            BenchMember member = recorder.target();
            LeaseGrpc.LeaseStub leases = LeaseGrpc.newStub(member.channel());
            KVGrpc.KVStub keys = KVGrpc.newStub(member.channel());
            recorder.recordUsage(benchCase, () -> {
                ClientLoad.runCounted(
                        100,
                        count,
                        (client, number) -> ClientLoad.call(
                                        leases::leaseGrant,
                                        LeaseGrantRequest.newBuilder()
                                                .setTTL(5 + number % ttlRangeS)
                                                .build())
                                .thenCompose(lease -> ClientLoad.call(
                                        keys::put,
                                        PutRequest.newBuilder()
                                                .setKey(ByteString.copyFromUtf8("leased/" + number))
                                                .setLease(lease.getID())
                                                .build())));
                awaitExpiry(member, 60 + 2 * count / REVOKES_PER_SECOND);
            });
        });
    }

    private static void awaitExpiry(BenchMember member, int timeoutS) throws IOException, InterruptedException {
        RangeRequest count =
                BenchRequests.getFolder("leased").setCountOnly(true).build();
        for (int second = 0; member.keyValueStub().range(count).getCount() > 0; second++) {
            if (second == timeoutS) {
                throw new IOException("leases did not expire within " + timeoutS + " s");
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }
}
