package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates pods through a real API server, which stores them in three members with mutual TLS and watches them for its
 * cache. No scheduler and no kubelet run. The CPU time and the memory are those of the members.
 */
final class PodCreation {
    private static final int CLIENT_COUNT = 30;

    /** In measurements of {@code --seconds}; by default 15 s each. */
    private static final int DURATION_FACTOR = 5;

    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod",
             "metadata": {"generateName": "web-NUMBER-", "labels": {"app": "web", "tier": "front"}},
             "spec": {"containers": [{"name": "web", "image": "web:1", "ports": [{"containerPort": 8080}],
               "env": [{"name": "MODE", "value": "production"}],
               "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}, "limits": {"memory": "128Mi"}},
               "readinessProbe": {"httpGet": {"path": "/ready", "port": 8080}}}]}}
            """;

    private PodCreation() {}

    static Experiment through(Path program) {
        BenchCase pods = new BenchCase("pods", "pods", new BenchCase.ClosedLoop(1, CLIENT_COUNT), 0);
        BenchCase warm = new BenchCase("pods-warm", "pods", pods.load(), 0);
        return new Experiment(List.of(pods, warm), BenchPlan.MEMBER_COUNT, true, (cluster, recorder) -> {
            try (ApiServer server = new ApiServer(program, cluster)) {
                server.awaitReady();
                CaseRecorder.Load load = ClientLoad.timed(
                        CLIENT_COUNT,
                        (client, number) ->
                                server.create("/api/v1/namespaces/default/pods", POD.replace("NUMBER", "" + number)));
                load.run(0, DURATION_FACTOR * recorder.measureNs()); // not measured
                recorder.recordLoad(pods, 0, (warmUpNs, ns) -> load.run(0, DURATION_FACTOR * ns));
                if (recorder.isSelected(warm)) {
                    recorder.warmUp(DURATION_FACTOR * recorder.measureNs(), load);
                    recorder.recordLoad(warm, 0, (warmUpNs, ns) -> load.run(0, DURATION_FACTOR * ns));
                }
            }
        });
    }
}
