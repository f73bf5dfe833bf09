package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A large Kubernetes cluster at a moderate rate, with mutual TLS. Clients update and read random objects through all
 * members, and watch all objects on each member. Now and then one lists everything.
 *
 * @param prefix of the names of its cases
 * @param readsFromCache whether a read waits for the client's watch, as with Kubernetes' ConsistentGetFromCache
 */
record ApiServerLoad(GoClient client, String prefix, int objectCount, boolean readsFromCache) {
    private static final List<String> KINDS = List.of("updates", "reads", "events", "lists");

    /**
     * Updates between the lists without a compaction; the same with one; and all updates with one. A list delays
     * updates more than upkeep does, and would hide it.
     */
    private static final List<String> UPKEEP_KINDS = List.of("calm", "upkeep", "compacting");

    private static final int OBJECT_COUNT = 50_000;
    private static final int VALUE_BYTES = 4096;
    private static final int UPDATES_PER_SECOND = 200;

    private static final long LIST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);
    private static final Delays THREE_ZONES = new Delays(2, 3);
    private static final Delays SLOW_DISK = new Delays(0, 20);

    /** What five minutes of this load supersede, which is the time between two compactions of Kubernetes. */
    private static final int COMPACTED_COUNT = 60_000;

    /** In measurements of {@code --seconds}; by default 45 s and 90 s. */
    private static final int WARM_UP_FACTOR = 15;

    private static final int DURATION_FACTOR = 30;

    /** In measurements of {@code --seconds}; by default 15 s and 30 s. */
    private static final int LIST_INTERVAL_FACTOR = 5;

    private static final int COMPACTION_INTERVAL_FACTOR = 10;

    static Stream<Experiment> compactingOften(GoClient client) {
        return Stream.of(compactingOften(client, OBJECT_COUNT), compactingOften(client, 10 * OBJECT_COUNT));
    }

    /** As in Kubernetes, each compaction keeps the revisions since the previous one. */
    static Experiment compactingOften(GoClient client, int objectCount) {
        ApiServerLoad load = new ApiServerLoad(client, "large-", objectCount, false);
        return new Experiment(
                KINDS.stream().map(load::caseOf).toList(), BenchPlan.MEMBER_COUNT, true, (cluster, recorder) -> {
                    load.run(cluster, 0, "-fill");
                    long intervalNs = COMPACTION_INTERVAL_FACTOR * recorder.measureNs();
                    load.measureKinds(
                            cluster,
                            recorder,
                            intervalNs,
                            "-list=" + LIST_INTERVAL_FACTOR * recorder.measureNs() + "ns",
                            "-compact-every=" + intervalNs + "ns");
                });
    }

    /** @param delays of the command line, which replace the three usual settings */
    static Stream<Experiment> experiments(GoClient client, Delays delays) {
        List<Experiment> experiments = new ArrayList<>();
        experiments.add(new ApiServerLoad(client, "go-", OBJECT_COUNT, false).experiment(delays));
        experiments.add(new ApiServerLoad(client, "go-cached-", OBJECT_COUNT, true).experiment(delays));
        if (delays.equals(Delays.NONE)) {
            experiments.add(new ApiServerLoad(client, "go-zones-", OBJECT_COUNT, false).experiment(THREE_ZONES));
            experiments.add(new ApiServerLoad(client, "go-slow-disk-", OBJECT_COUNT, false).experiment(SLOW_DISK));
        }
        return experiments.stream();
    }

    private Experiment experiment(Delays delays) {
        List<BenchCase> cases = Stream.concat(KINDS.stream(), UPKEEP_KINDS.stream())
                .map(this::caseOf)
                .toList();
        return new Experiment(cases, BenchPlan.MEMBER_COUNT, true, delays, this::measure);
    }

    private BenchCase caseOf(String kind) {
        String name = prefix + kind + "-" + objectCount;
        return new BenchCase(
                name,
                name,
                kind.equals("lists") ? new BenchCase.NoLoad() : new BenchCase.OpenLoop(UPDATES_PER_SECOND),
                kind.equals("updates") ? VALUE_BYTES : 0);
    }

    private void measure(BenchCluster cluster, CaseRecorder recorder) throws IOException, InterruptedException {
        long durationNs = DURATION_FACTOR * recorder.measureNs();
        boolean compacts = Stream.of("upkeep", "compacting").map(this::caseOf).anyMatch(recorder::isSelected);
        run(cluster, 0, "-fill", "-supersede=" + (compacts ? COMPACTED_COUNT : 0));
        List<String> lines = measureKinds(cluster, recorder, WARM_UP_FACTOR * recorder.measureNs());
        recorder.recordRequests(caseOf("calm"), GoClient.resultOf(lines, "between", durationNs));
        if (compacts) {
            lines = record(cluster, recorder, "compacting", durationNs, "-compact");
            recorder.recordRequests(caseOf("upkeep"), GoClient.resultOf(lines, "between", durationNs));
        }
    }

    /** Records each kind of request after a warm-up, and returns all samples. */
    private List<String> measureKinds(BenchCluster cluster, CaseRecorder recorder, long windowNs, String... flags)
            throws IOException, InterruptedException {
        long durationNs = DURATION_FACTOR * recorder.measureNs();
        recorder.warmUp(windowNs, (warmUpNs, ns) -> GoClient.resultOf(run(cluster, ns, flags), "updates", ns));
        List<String> lines = record(cluster, recorder, "updates", durationNs, flags);
        for (String kind : List.of("reads", "events", "lists")) {
            recorder.recordRequests(caseOf(kind), GoClient.resultOf(lines, kind, durationNs));
        }
        return lines;
    }

    /** Records the updates of one load, and returns all its samples. */
    private List<String> record(
            BenchCluster cluster, CaseRecorder recorder, String kind, long durationNs, String... flags)
            throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        recorder.recordLoad(caseOf(kind), VALUE_BYTES, (warmUpNs, ns) -> {
            lines.addAll(run(cluster, durationNs, flags));
            return GoClient.resultOf(lines, "updates", durationNs);
        });
        return lines;
    }

    private List<String> run(BenchCluster cluster, long durationNs, String... flags)
            throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(
                "-objects=" + objectCount,
                "-bytes=" + VALUE_BYTES,
                "-rate=" + UPDATES_PER_SECOND,
                "-list=" + Math.min(LIST_INTERVAL_NS, durationNs) + "ns",
                "-cached=" + readsFromCache));
        all.addAll(List.of(flags));
        return client.run(cluster, cluster.members(), durationNs, all);
    }
}
