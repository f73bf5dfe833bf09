package dev.binnacle.faults.bench;

import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Times each kind of call through etcd's client for Go. Each cluster passes through several stages, so that its members
 * stay warm. Reads come before writes, because the quicker store writes more, and would then have more to read.
 */
final class CallExperiments {
    private static final List<Call> READS = List.of(
            new Call("get", 1, "get"),
            new Call("get", 64, "get"),
            new Call("get-serializable", 64, "serializable get"),
            new Call("get-1mb", 1, "get of 1 MB"),
            new Call("list-100", 4, "list of 100 keys"),
            new Call("list-10000", 1, "list of 10,000 keys"),
            new Call("list-all", 1, "list of all keys"),
            new Call("list-keys", 1, "list of all keys without values"),
            new Call("count", 1, "count of all keys"),
            new Call("list-first", 1, "first 500 of all keys"),
            new Call("list-last", 1, "last of all keys"),
            new Call("list-newest", 1, "newest 10 of all keys"),
            new Call("list-by-value", 1, "list of 10,000 keys, sorted by value"),
            new Call("list-changed", 1, "all keys that have changed since a revision"),
            new Call("list-old", 1, "list of 1,000 keys at an old revision"),
            new Call("txn-gets", 4, "transaction of 100 gets"),
            new Call("watch-all", 1, "watch of all keys from revision 1"),
            new Call("watch-one", 1, "watch of one key from revision 1"),
            new Call("watch-one", 50, "watch of one key from revision 1"),
            new Call("watch-open", 16, "watch opened and closed"),
            new Call("websocket-open", 4, "watch opened and closed through a websocket"),
            new Call("json-get", 1, "get in JSON"),
            new Call("json-get", 16, "get in JSON"),
            new Call("json-list", 1, "list of 1,000 keys in JSON"),
            new Call("health", 1, "/health"),
            new Call("metrics", 1, "/metrics"),
            new Call("connect", 4, "new connection and a get"),
            new Call("status", 1, "status"),
            new Call("member-list", 1, "member list"),
            new Call("hashkv", 1, "hashkv"),
            new Call("snapshot", 1, "snapshot"),
            new Call("lease-keys", 1, "lease with its 1,000 keys"),
            new Call("lease-renewal", 1, "lease renewed once"),
            new Call("lease-renewal", 64, "lease renewed once"));

    private static final List<Call> WRITES = List.of(
            new Call("txn-compare", 1, "comparison of 10,000 keys and a put"),
            new Call("lease-life", 16, "lease granted, used and revoked"),
            new Call("put", 1, "put"),
            new Call("put", 64, "put"),
            new Call("put", 1000, "put"),
            new Call("json-put", 1, "put in JSON"),
            new Call("json-put", 16, "put in JSON"),
            new Call("txn-puts", 4, "transaction of 100 puts"),
            new Call("delete", 1, "1,000 keys put and deleted"),
            new Call("watch-event", 1, "10 puts to a new watch"),
            new Call("watch-fan-out", 1, "100 puts to 500 new watches"),
            new Call("websocket-event", 1, "10 puts to a new watch through a websocket"),
            new Call("mutex", 1, "mutex of the client library"),
            new Call("mutex", 20, "mutex of the client library"),
            new Call("lock-service", 1, "lock and unlock in the lock service"),
            new Call("lock-service", 20, "lock and unlock in the lock service"),
            new Call("election-service", 1, "campaign and resignation in the election service"),
            new Call("election-service", 20, "campaign and resignation in the election service"),
            new Call("put-100kb", 4, "put of 100 kB"),
            new Call("put-1mb", 1, "put of 1 MB"));

    private static final Call LOGIN = new Call("login", 1, "login with a password");

    /** So long the first calls of a kind are timed, unless {@code --seconds} is shorter. */
    private static final long FIRST_CALLS_NS = 200_000_000;

    /** The length of a window of the warm-up, in measurements. In a shorter one, the noise would end it. */
    private static final int WINDOW_FACTOR = 5;

    /** For so many measurements, the calls of a new cluster run before that, since they share most of their code. */
    private static final int NEW_CLUSTER_FACTOR = 60;

    private static final int SMALL_KEY_COUNT = 1_000;
    private static final int LARGE_KEY_COUNT = 100_000;

    /** The state of the store, and how the client reaches it. */
    private enum Setting {
        SMALL("small", "small store", SMALL_KEY_COUNT),
        LARGE("large", "", LARGE_KEY_COUNT),
        SHUFFLED("shuffled", "written in a random order", LARGE_KEY_COUNT),
        FOLLOWER("follower", "at a follower", LARGE_KEY_COUNT),
        LOGIN("login", "with authentication", LARGE_KEY_COUNT),
        TLS("tls", "small store with mutual TLS", SMALL_KEY_COUNT);

        private final String word;
        private final String label;
        private final int keyCount;

        Setting(String word, String label, int keyCount) {
            this.word = word;
            this.label = label;
            this.keyCount = keyCount;
        }

        BenchCase caseOf(Call call) {
            return new BenchCase(
                    BenchCase.CALL_PREFIX + word + "-" + call.name() + "-x" + call.workerCount(),
                    label.isEmpty() ? call.label() : call.label() + ", " + label,
                    new BenchCase.ClosedLoop(1, call.workerCount()),
                    0);
        }
    }

    /** @param preparation the flags of a run of the client before the calls; empty if the stage needs none */
    private record Stage(Setting setting, List<String> preparation, List<Call> calls) {}

    /** The member that gets the calls of a stage. */
    private record Target(SideBySide.Side side, BenchMember member, Setting setting) {}

    private final GoClient client;
    private final SideBySide systems;
    private final long measureNs;
    private boolean isNew = true;

    private CallExperiments(GoClient client, SideBySide systems) {
        this.client = client;
        this.systems = systems;
        this.measureNs = systems.sides().getFirst().recorder().measureNs();
    }

    static List<Experiment> all(GoClient client) {
        List<String> fill = List.of("-fill-store");
        List<Call> withLogin = Stream.concat(Stream.of(LOGIN), some("(get|put)-x(1|64)|list-100-x4").stream())
                .toList();
        List<Stage> plain = List.of(
                new Stage(Setting.SMALL, fill, some("(get|list-all|count|list-newest|watch-all|hashkv|snapshot)-x1")),
                new Stage(Setting.LARGE, fill, READS),
                new Stage(Setting.FOLLOWER, List.of(), some("get-x.*|list-10000-x1|lease-renewal-x64")),
                new Stage(Setting.SHUFFLED, List.of("-fill-store", "-shuffled"), some("list-(100|10000|all)-x.*")),
                new Stage(Setting.FOLLOWER, List.of(), some("put-x(1|64)|watch-event-x1")),
                new Stage(Setting.LARGE, List.of(), WRITES),
                new Stage(Setting.LOGIN, List.of("-enable-login"), withLogin));
        Stage tls = new Stage(Setting.TLS, fill, some("(get|put)-x(1|64)|(list-all|get-1mb|connect)-x.*"));
        return List.of(experiment(client, false, plain), experiment(client, true, List.of(tls)));
    }

    private static List<Call> some(String regex) {
        return Stream.concat(READS.stream(), WRITES.stream())
                .filter(call -> (call.name() + "-x" + call.workerCount()).matches(regex))
                .toList();
    }

    private static Experiment experiment(GoClient client, boolean usesTls, List<Stage> stages) {
        List<BenchCase> cases = stages.stream()
                .flatMap(stage -> stage.calls.stream().map(stage.setting::caseOf))
                .toList();
        Experiment.JointSteps steps = systems -> new CallExperiments(client, systems).passThrough(stages);
        return new Experiment(cases, BenchPlan.MEMBER_COUNT, usesTls, null, steps);
    }

    private void passThrough(List<Stage> stages) throws IOException, InterruptedException {
        for (int index = 0; index < stages.size(); index++) {
            if (stages.stream()
                    .skip(index)
                    .anyMatch(stage -> !selectedCalls(stage).isEmpty())) {
                measure(stages.get(index));
            }
        }
    }

    private List<Call> selectedCalls(Stage stage) {
        CaseRecorder recorder = systems.sides().getFirst().recorder();
        return stage.calls.stream()
                .filter(call -> recorder.isSelected(stage.setting.caseOf(call)))
                .toList();
    }

    /** The first calls of all kinds come before any warm-up, which would also warm the code that they share. */
    private void measure(Stage stage) throws IOException, InterruptedException {
        List<Target> targets = new ArrayList<>();
        for (SideBySide.Side side : systems.sides()) {
            targets.add(prepare(side, stage));
        }
        List<Call> calls = selectedCalls(stage);
        List<LoadResult> firsts = repeatEach(targets, calls, Math.min(FIRST_CALLS_NS, measureNs));
        if (isNew && !calls.isEmpty()) {
            isNew = false;
            repeatEach(targets, calls, NEW_CLUSTER_FACTOR * measureNs / calls.size());
        }
        for (Call call : calls) {
            List<CaseRecorder.Task> measurements = new ArrayList<>();
            for (Target target : targets) {
                CaseRecorder recorder = target.side.recorder();
                CaseRecorder.Load load = (warmUpNs, ns) -> repeat(target, call, ns);
                recorder.noteFirstResult(firsts.removeFirst());
                recorder.warmUp(WINDOW_FACTOR * measureNs, load);
                measurements.add(() -> recorder.recordLoad(stage.setting.caseOf(call), 0, load));
            }
            systems.measureInTurns(measurements);
        }
    }

    /** The member is chosen first, because a cluster with authentication tells only root who leads. */
    private Target prepare(SideBySide.Side side, Stage stage) throws IOException, InterruptedException {
        BenchMember member = stage.setting == Setting.FOLLOWER
                ? side.cluster().follower()
                : side.recorder().target();
        Target target = new Target(side, member, stage.setting);
        if (!stage.preparation.isEmpty()) {
            List<String> flags = new ArrayList<>(stage.preparation);
            flags.add("-objects=" + stage.setting.keyCount);
            run(target, 0, flags);
        }
        return target;
    }

    /** The results of the first call on each target, then those of the second, and so on. */
    private List<LoadResult> repeatEach(List<Target> targets, List<Call> calls, long durationNs)
            throws IOException, InterruptedException {
        List<LoadResult> results = new ArrayList<>();
        for (Call call : calls) {
            for (Target target : targets) {
                results.add(repeat(target, call, durationNs));
            }
        }
        return results;
    }

    private List<String> run(Target target, long durationNs, List<String> flags)
            throws IOException, InterruptedException {
        BenchCluster cluster = target.side.cluster();
        try {
            return client.run(cluster, List.of(target.member), durationNs, flags);
        } catch (IOException e) {
            throw new IOException(
                    cluster.system().name() + " failed with " + flags + ": " + e.getMessage()
                            + "; --cases selects other cases",
                    e);
        }
    }

    private LoadResult repeat(Target target, Call call, long durationNs) throws IOException, InterruptedException {
        Setting setting = target.setting;
        List<String> flags = List.of(
                "-call=" + call.name(),
                "-workers=" + call.workerCount(),
                "-sessions=" + call.needsSessions(),
                "-objects=" + setting.keyCount,
                "-shuffled=" + (setting == Setting.SHUFFLED),
                "-login=" + (setting == Setting.LOGIN));
        return resultOf(run(target, durationNs, flags));
    }

    /** The last call may end long after the duration, so the rate is that of the time which has elapsed. */
    static LoadResult resultOf(List<String> lines) throws IOException {
        long elapsedUs = GoClient.resultOf(lines, "elapsed", 1).latenciesUs().getMaxValue();
        if (elapsedUs == 0) {
            throw new IOException("the program of --go-client has timed no call; build it from this checkout");
        }
        return GoClient.resultOf(lines, "calls", elapsedUs * 1_000);
    }
}
