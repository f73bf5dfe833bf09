package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.reports.run.BenchCase;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * A large Kubernetes cluster at a moderate rate, with mutual TLS. Clients update and read random objects through all
 * members, and watch all objects on each member. Now and then an API server lists everything, and one compacts. Every
 * latency counts from the time at which its request was due.
 */
final class LargeCluster {
    private static final int VALUE_BYTES = 4096;
    private static final int UPDATES_PER_SECOND = 200;
    private static final int END_TIMEOUT_S = 300;

    /** Kubernetes creates each object with a request of its own. Beyond this number, objects share one to save time. */
    private static final int FILL_REQUEST_COUNT_MAX = 50_000;

    private static final int FILL_OBJECTS_IN_FLIGHT = 120;

    /** On a small machine, writing gigabytes can make a store time out now and then. */
    private static final int FILL_ATTEMPT_COUNT = 10;

    /** In measurements of {@code --seconds}; by default 15 s, 30 s and 90 s. */
    private static final int LIST_INTERVAL_FACTOR = 5;

    private static final int COMPACTION_INTERVAL_FACTOR = 10;
    private static final int DURATION_FACTOR = 30;

    private final List<BenchMember> members;
    private final List<ManagedChannel> listChannels;
    private final int objectCount;
    private final KubernetesObjects objects = new KubernetesObjects(VALUE_BYTES - Long.BYTES);
    private final Random random = new Random(1);
    private final AtomicLong newestRevision = new AtomicLong();
    private final Semaphore receivedEvents = new Semaphore(0);
    private long nextCompactRevision;
    private volatile Period period = new Period();

    /** The latencies of one kind of request. */
    private static final class Samples {
        private final Histogram latenciesUs = new ConcurrentHistogram(LoadDriver.LATENCY_MAX_US, 3);
        private final AtomicLong failedCount = new AtomicLong();

        void add(long dueNs) {
            latenciesUs.recordValue(Math.min(LoadDriver.LATENCY_MAX_US, (System.nanoTime() - dueNs) / 1000));
        }

        CompletableFuture<?> addWhenDone(long dueNs, CompletableFuture<?> request) {
            return request.handle((response, failure) -> {
                add(dueNs);
                return failedCount.addAndGet(failure == null ? 0 : 1);
            });
        }

        long okCount() {
            return latenciesUs.getTotalCount() - failedCount.get();
        }

        LoadResult result(long durationNs) {
            return new LoadResult(latenciesUs, okCount(), failedCount.get(), durationNs, okCount());
        }
    }

    /** The samples of the warm-up, or of the measurement. */
    private record Period(Samples updates, Samples reads, Samples events, Samples lists) {
        Period() {
            this(new Samples(), new Samples(), new Samples(), new Samples());
        }
    }

    private LargeCluster(List<BenchMember> members, List<ManagedChannel> listChannels, int objectCount) {
        this.members = members;
        this.listChannels = listChannels;
        this.objectCount = objectCount;
    }

    /** The case of the updates also has the members' CPU time and memory under the whole load. */
    static Experiment of(int objectCount) {
        BenchCase updates = newCase("updates", objectCount, VALUE_BYTES);
        BenchCase reads = newCase("reads", objectCount, 0);
        BenchCase events = newCase("events", objectCount, 0);
        BenchCase lists = newCase("lists", objectCount, 0);
        return new Experiment(
                List.of(updates, reads, events, lists), BenchPlan.MEMBER_COUNT, true, (cluster, recorder) -> {
                    List<ManagedChannel> listChannels = new ArrayList<>();
                    try {
                        for (BenchMember member : cluster.members()) {
                            listChannels.add(member.newChannel());
                        }
                        LargeCluster load = new LargeCluster(cluster.members(), listChannels, objectCount);
                        long unitNs = recorder.measureNs();
                        long durationNs = DURATION_FACTOR * unitNs;
                        load.fill();
                        load.watch();
                        recorder.warmUp(COMPACTION_INTERVAL_FACTOR * unitNs, (warmUpNs, ns) -> load.run(unitNs, ns));
                        recorder.recordLoad(updates, VALUE_BYTES, (warmUpNs, ns) -> load.run(unitNs, durationNs));
                        recorder.recordRequests(reads, load.period.reads.result(durationNs));
                        recorder.recordRequests(events, load.period.events.result(durationNs));
                        recorder.recordRequests(lists, load.period.lists.result(durationNs));
                    } finally {
                        listChannels.forEach(ManagedChannel::shutdownNow);
                    }
                });
    }

    private static BenchCase newCase(String kind, int objectCount, int valueBytes) {
        String name = "large-" + kind + "-" + objectCount;
        return new BenchCase(
                name,
                name,
                kind.equals("lists") ? new BenchCase.NoLoad() : new BenchCase.OpenLoop(UPDATES_PER_SECOND),
                valueBytes);
    }

    private KVGrpc.KVStub keys(long number) {
        return KVGrpc.newStub(members.get((int) (number % members.size())).channel());
    }

    /** A value begins with the time at which its update was due, from which a watch computes its delay. */
    private ByteString value(long number, long dueNs) {
        return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, dueNs))
                .concat(objects.value(number));
    }

    private void fill() throws IOException, InterruptedException {
        int batchCount = Math.max(1, objectCount / FILL_REQUEST_COUNT_MAX);
        ClientLoad.runCounted(FILL_OBJECTS_IN_FLIGHT / batchCount, objectCount / batchCount, (client, number) -> {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (long object = number * batchCount; object < (number + 1) * batchCount; object++) {
                puts.addSuccess(BenchRequests.put(KubernetesObjects.key(object), value(object, 0)));
            }
            return ClientLoad.withAttempts(FILL_ATTEMPT_COUNT, () -> ClientLoad.call(keys(client)::txn, puts.build()));
        });
    }

    /** The watches end with the connections of the cluster. */
    private void watch() throws IOException, InterruptedException {
        RangeRequest.Builder all = BenchRequests.getFolder(KubernetesObjects.FOLDER);
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(all.getKey())
                        .setRangeEnd(all.getRangeEnd())
                        .setPrevKv(true))
                .build();
        for (BenchMember member : members) {
            var unused = member.keyValueStub().range(BenchRequests.get("a")); // the member has then applied the fill
            WatchGrpc.newStub(member.channel())
                    .watch(ClientLoad.<WatchResponse>observer(this::onEvents, failure -> {}))
                    .onNext(create);
        }
        awaitEvents(1);
    }

    private void onEvents(WatchResponse response) {
        for (Event event : response.getEventsList()) {
            period.events.add(event.getKv().getValue().asReadOnlyByteBuffer().getLong());
        }
        receivedEvents.release(response.getCreated() ? 1 : response.getEventsCount());
    }

    private void awaitEvents(long countPerWatch) throws IOException, InterruptedException {
        int count = Math.toIntExact(countPerWatch * members.size());
        if (!receivedEvents.tryAcquire(count, END_TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new IOException(
                    "the watches received " + receivedEvents.availablePermits() + " of " + count + " events");
        }
    }

    /** Returns the result of the updates, when all requests and events have arrived. */
    private LoadResult run(long unitNs, long durationNs) throws IOException, InterruptedException {
        Period current = new Period();
        period = current;
        long stepNs = TimeUnit.SECONDS.toNanos(1) / UPDATES_PER_SECOND;
        long stepsPerList = Math.max(1, LIST_INTERVAL_FACTOR * unitNs / stepNs);
        long stepsPerCompaction = Math.max(1, COMPACTION_INTERVAL_FACTOR * unitNs / stepNs);
        List<CompletableFuture<?>> requests = new ArrayList<>();
        List<CompletableFuture<?>> compactions = new ArrayList<>();
        CompletableFuture<?> list = CompletableFuture.completedFuture(true);
        long startNs = System.nanoTime();
        for (long step = 0; step < durationNs / stepNs; step++) {
            long dueNs = startNs + step * stepNs;
            while (dueNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            requests.add(current.updates.addWhenDone(dueNs, update(step, dueNs)));
            requests.add(current.reads.addWhenDone(
                    dueNs, ClientLoad.call(keys(step)::range, BenchRequests.get(randomKey()))));
            if (step % stepsPerList == stepsPerList / 2 && list.isDone()) {
                ManagedChannel channel = listChannels.get((int) (step / stepsPerList % listChannels.size()));
                list = current.lists.addWhenDone(dueNs, PagedList.of(channel, KubernetesObjects.FOLDER, objectCount));
                requests.add(list);
            }
            if (step % stepsPerCompaction == stepsPerCompaction - 1) {
                compactions.add(compact());
            }
        }
        awaitAll(requests);
        // A store that fails updates is overloaded, which is a result. It may then fail a compaction too.
        if (current.updates.failedCount.get() == 0) {
            awaitAll(compactions);
        }
        awaitEvents(current.updates.okCount());
        return current.updates.result(durationNs);
    }

    private static void awaitAll(List<CompletableFuture<?>> requests) {
        CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new))
                .orTimeout(END_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    private String randomKey() {
        return KubernetesObjects.key(random.nextInt(objectCount));
    }

    /** Kubernetes' compare-and-swap, with a condition that holds for every existing object. */
    private CompletableFuture<?> update(long step, long dueNs) {
        TxnRequest.Builder swap = BenchRequests.swap(randomKey(), 0, value(step, dueNs)).toBuilder();
        swap.getCompareBuilder(0).setResult(Compare.CompareResult.GREATER);
        return ClientLoad.call(keys(step)::txn, swap.build()).thenAccept(response -> {
            if (!response.getSucceeded()) {
                throw new IllegalStateException("an object that was written does not exist");
            }
            newestRevision.accumulateAndGet(response.getHeader().getRevision(), Math::max);
        });
    }

    /** As in Kubernetes, a compaction keeps the revisions since the previous one. */
    private CompletableFuture<?> compact() {
        long revision = nextCompactRevision;
        long newest = newestRevision.get();
        nextCompactRevision = newest;
        return revision == 0 || revision == newest
                ? CompletableFuture.completedFuture(true)
                : ClientLoad.call(
                        keys(0)::compact,
                        CompactionRequest.newBuilder().setRevision(revision).build());
    }
}
