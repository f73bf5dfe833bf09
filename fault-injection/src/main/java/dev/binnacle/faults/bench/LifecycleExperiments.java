package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.reports.run.BenchCase;
import dev.binnacle.reports.run.Metric;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Experiments with members that start, fail or have no work. */
final class LifecycleExperiments {
    private static final int FIRST_PUT_COUNT = 40_000;
    private static final int IDLE_S = 5;
    private static final int HTTP_TIMEOUT_MS = 10_000;

    private LifecycleExperiments() {}

    static Experiment startAndFailover() {
        BenchCase start = Experiment.caseWithoutLoad("start", "start");
        BenchCase failover = Experiment.caseWithoutLoad("failover", "failover");
        return new Experiment(List.of(start, failover), BenchPlan.MEMBER_COUNT, (cluster, recorder) -> {
            recorder.recordTime(start, Metric.START_MS, cluster.startMs());
            if (recorder.isSelected(failover)) {
                recorder.recordTime(failover, Metric.FAILOVER_MS, cluster.failoverMs(BenchCluster.LeaderFault.KILLED));
            }
        });
    }

    /** The leader's connections stay open, as when its machine hangs, so only a timeout reveals the failure. */
    static Experiment silentLeader() {
        BenchCase failover = Experiment.caseWithoutLoad("failover-silent", "failover");
        return new Experiment(
                List.of(failover),
                BenchPlan.MEMBER_COUNT,
                (cluster, recorder) -> recorder.recordTime(
                        failover, Metric.FAILOVER_MS, cluster.failoverMs(BenchCluster.LeaderFault.SILENT)));
    }

    /** The first requests to one member, before the JVM has compiled their code. */
    static Experiment firstRequests() {
        BenchCase start = Experiment.caseWithoutLoad("start-one", "start");
        BenchCase health = Experiment.caseWithoutLoad("first-health", "http");
        BenchCase json = Experiment.caseWithoutLoad("first-json", "http");
        BenchCase puts = Experiment.caseWithoutLoad("first-puts", "put");
        return new Experiment(List.of(start, health, json, puts), 1, (cluster, recorder) -> {
            recorder.recordTime(start, Metric.START_MS, cluster.startMs());
            BenchMember member = cluster.leader();
            recorder.recordDuration(health, () -> callHttp(member, "/health", ""));
            recorder.recordDuration(json, () -> callHttp(member, "/v3/kv/range", "{\"key\":\"Zm9v\"}"));
            KVGrpc.KVStub keys = KVGrpc.newStub(member.channel());
            ByteString value = BenchRequests.value(BenchPlan.VALUE_BYTES);
            recorder.recordDuration(
                    puts,
                    () -> ClientLoad.runCounted(
                            100,
                            FIRST_PUT_COUNT,
                            (client, number) -> ClientLoad.call(
                                    keys::put,
                                    BenchRequests.put("key" + number, value).getRequestPut())));
        });
    }

    private static void callHttp(BenchMember member, String path, String body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create(member.clientUrl() + path).toURL().openConnection();
        try {
            connection.setReadTimeout(HTTP_TIMEOUT_MS);
            if (!body.isEmpty()) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
            }
            connection.getInputStream().transferTo(OutputStream.nullOutputStream()); // throws for an error status
        } finally {
            connection.disconnect();
        }
    }

    static Experiment idle() {
        BenchCase benchCase = Experiment.caseWithoutLoad("idle", "idle");
        return new Experiment(List.of(benchCase), Experiment.WARM_CLUSTER, (cluster, recorder) -> {
            TimeUnit.SECONDS.sleep(1); // the work of the previous case ends
            recorder.recordUsage(benchCase, () -> TimeUnit.SECONDS.sleep(IDLE_S));
        });
    }
}
