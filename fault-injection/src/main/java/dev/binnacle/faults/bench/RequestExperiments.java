package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.BenchCase.ClosedLoop;
import dev.binnacle.reports.run.BenchCase.OpenLoop;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Experiments that repeat one kind of request on one member, which is usually the leader. */
final class RequestExperiments {
    private static final int OPEN_CONNECTIONS = 16;
    private static final int PUTS_PER_TRANSACTION = 8;
    private static final int CLIENT_COUNT = 100;
    private static final int LEASE_TTL_S = 3600;
    private static final int STM_KEY_COUNT = 10_000;

    private RequestExperiments() {}

    /** @param operation put, range or txn */
    static Experiment closedLoop(String operation, int connections, int streams) {
        return prepared(operation + "-" + connections + "x" + streams, operation, new ClosedLoop(connections, streams));
    }

    static Experiment openLoop(String operation, int perSecond) {
        return prepared(operation + "-open-" + perSecond, operation, new OpenLoop(perSecond));
    }

    private static Experiment prepared(String name, String operation, BenchCase.LoadKind kind) {
        PreparedRequest request = switch (operation) {
            case "put" -> PreparedRequest.puts(BenchPlan.VALUE_BYTES);
            case "txn" -> PreparedRequest.transactions(PUTS_PER_TRANSACTION, BenchPlan.VALUE_BYTES);
            default -> PreparedRequest.ranges();
        };
        BenchCase benchCase =
                new BenchCase(name, operation, kind, request.payloadBytes() > 0 ? BenchPlan.VALUE_BYTES : 0);
        return new Experiment(
                List.of(benchCase),
                Experiment.WARM_CLUSTER,
                (cluster, recorder) -> recorder.recordWarmLoad(
                        benchCase, request.payloadBytes(), load(recorder.target(), request, kind)));
    }

    static CaseRecorder.Load load(BenchMember member, PreparedRequest request, BenchCase.LoadKind kind) {
        int connections = kind instanceof ClosedLoop closed ? closed.connections() : OPEN_CONNECTIONS;
        LoadDriver.LoadModel model = new LoadDriver.LoadModel(
                kind instanceof ClosedLoop closed ? closed.streams() : 0,
                kind instanceof OpenLoop open ? open.offeredPerSecond() : 0);
        return (warmUpNs, measureNs) -> LoadDriver.run(
                new LoadDriver.LoadOptions(member.clientAddress(), request, connections, model, warmUpNs, measureNs));
    }

    /** One client writes while a busy thread runs for each core. */
    static Experiment putOnBusyCores() {
        Experiment puts = prepared("put-1x1-busy", "put", new ClosedLoop(1, 1));
        return new Experiment(puts.cases(), puts.memberCount(), (cluster, recorder) -> {
            List<Thread> threads = Stream.generate(() -> new Thread(RequestExperiments::spin, "busy"))
                    .limit(Runtime.getRuntime().availableProcessors())
                    .toList();
            threads.forEach(Thread::start);
            try {
                puts.steps().run(cluster, recorder);
            } finally {
                threads.forEach(Thread::interrupt);
            }
        });
    }

    private static void spin() {
        while (!Thread.interrupted()) {
            Thread.onSpinWait();
        }
    }

    static Experiment putsOfSize(int valueBytes) {
        int clientCount = 10;
        BenchCase benchCase =
                new BenchCase("put-bytes-" + valueBytes, "put", new ClosedLoop(1, clientCount), valueBytes);
        return new Experiment(List.of(benchCase), Experiment.WARM_CLUSTER, (cluster, recorder) -> {
            KVGrpc.KVStub keys = KVGrpc.newStub(recorder.target().channel());
            ByteString value = BenchRequests.value(valueBytes);
            recorder.recordWarmLoad(
                    benchCase,
                    valueBytes,
                    ClientLoad.timed(
                            clientCount,
                            (client, number) -> ClientLoad.call(
                                    keys::put,
                                    BenchRequests.put("sized" + client, value).getRequestPut())));
        });
    }

    /**
     * Reads a key and writes it on the condition that it is unchanged, as etcd's software transactional memory does.
     */
    static Experiment readModifyWrite() {
        BenchCase benchCase = new BenchCase("stm", "stm", new ClosedLoop(1, CLIENT_COUNT), BenchPlan.VALUE_BYTES);
        return new Experiment(List.of(benchCase), Experiment.WARM_CLUSTER, (cluster, recorder) -> {
            KVGrpc.KVStub keys = KVGrpc.newStub(recorder.target().channel());
            ByteString value = BenchRequests.value(BenchPlan.VALUE_BYTES);
            recorder.recordWarmLoad(benchCase, 0, ClientLoad.timed(CLIENT_COUNT, (client, number) -> {
                String key = "stm" + number % STM_KEY_COUNT;
                return ClientLoad.call(keys::range, BenchRequests.get(key))
                        .thenCompose(read -> ClientLoad.call(
                                keys::txn,
                                TxnRequest.newBuilder()
                                        .addCompare(BenchRequests.unchanged(key, read))
                                        .addSuccess(BenchRequests.put(key, value))
                                        .build()));
            }));
        });
    }

    /** Each client renews a lease on a stream of its own. */
    static Experiment keepAlives() {
        BenchCase benchCase = new BenchCase("keepalive", "keepalive", new ClosedLoop(1, CLIENT_COUNT), 0);
        return new Experiment(List.of(benchCase), Experiment.WARM_CLUSTER, (cluster, recorder) -> {
            LeaseGrpc.LeaseStub leases = LeaseGrpc.newStub(recorder.target().channel());
            long leaseId = ClientLoad.call(
                            leases::leaseGrant,
                            LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL_S).build())
                    .join()
                    .getID();
            LeaseKeepAliveRequest request =
                    LeaseKeepAliveRequest.newBuilder().setID(leaseId).build();
            AtomicReferenceArray<CompletableFuture<LeaseKeepAliveResponse>> pending =
                    new AtomicReferenceArray<>(CLIENT_COUNT);
            List<StreamObserver<LeaseKeepAliveRequest>> streams = IntStream.range(0, CLIENT_COUNT)
                    .mapToObj(client -> leases.leaseKeepAlive(ClientLoad.observer(
                            response -> pending.get(client).complete(response),
                            failure -> pending.get(client).completeExceptionally(failure))))
                    .toList();
            recorder.recordWarmLoad(benchCase, 0, ClientLoad.timed(CLIENT_COUNT, (client, number) -> {
                CompletableFuture<LeaseKeepAliveResponse> response = new CompletableFuture<>();
                pending.set(client, response);
                streams.get(client).onNext(request);
                return response;
            }));
            streams.forEach(StreamObserver::onCompleted);
        });
    }
}
