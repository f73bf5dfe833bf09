package dev.binnacle.faults.bench;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Restarts the members in turn, while clients write objects of 4 kB through all of them with mutual TLS. A write that
 * fails is repeated on the next member, and its latency includes all attempts.
 */
final class RollingRestart {
    static final String NAME = "rolling-restart";
    static final int ATTEMPT_COUNT_MAX = 30;

    private static final int VALUE_BYTES = 4_000;
    private static final int OBJECT_COUNT = 1_000;
    private static final int WRITES_PER_SECOND = 100;
    private static final int ATTEMPT_TIMEOUT_S = 2;

    /** In measurements of {@code --seconds}. The pause after each restart takes one. */
    private static final int WARM_UP_FACTOR = 3;

    private RollingRestart() {}

    static Experiment underLoad() {
        BenchCase restart = new BenchCase(NAME, NAME, new BenchCase.OpenLoop(WRITES_PER_SECOND), VALUE_BYTES);
        return new Experiment(List.of(restart), BenchPlan.MEMBER_COUNT, true, (cluster, recorder) -> {
            int memberCount = cluster.members().size();
            ClientLoad.RequestSender writes = writesTo(cluster);
            ClientLoad.paced(memberCount, WRITES_PER_SECOND, writes).run(0, WARM_UP_FACTOR * recorder.measureNs());
            FutureTask<?> restarts = new FutureTask<>(() -> {
                for (int position = 0; position < memberCount; position++) {
                    cluster.restartOne(position);
                    TimeUnit.NANOSECONDS.sleep(recorder.measureNs());
                }
                return memberCount;
            });
            new Thread(restarts, NAME).start();
            recorder.recordRequests(restart, ClientLoad.pacedDuring(restarts, memberCount, WRITES_PER_SECOND, writes));
            try {
                restarts.get();
            } catch (ExecutionException e) {
                throw new IOException("a restart failed: " + e.getMessage(), e);
            }
            cluster.requireWorking();
        });
    }

    private static ClientLoad.RequestSender writesTo(BenchCluster cluster) {
        KubernetesObjects objects = new KubernetesObjects(VALUE_BYTES);
        return (client, number) -> {
            PutRequest put = BenchRequests.put(KubernetesObjects.key(number % OBJECT_COUNT), objects.value(number))
                    .getRequestPut();
            return untilSuccess(
                    attempt -> {
                        List<BenchMember> members = cluster.members();
                        KVGrpc.KVStub keys = KVGrpc.newStub(members.get((client + attempt) % members.size())
                                        .channel())
                                .withDeadlineAfter(ATTEMPT_TIMEOUT_S, TimeUnit.SECONDS);
                        return ClientLoad.call(keys::put, put);
                    },
                    0);
        };
    }

    static <R> CompletableFuture<R> untilSuccess(IntFunction<CompletableFuture<R>> call, int attempt) {
        CompletableFuture<R> response = call.apply(attempt);
        return attempt + 1 == ATTEMPT_COUNT_MAX
                ? response
                : response.exceptionallyCompose(failure -> untilSuccess(call, attempt + 1));
    }
}
