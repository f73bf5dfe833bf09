package dev.binnacle.reports;

import dev.binnacle.reports.json.JsonText;
import dev.binnacle.reports.run.Activity;
import dev.binnacle.reports.run.FaultPlan;
import dev.binnacle.reports.run.InjectedFault;
import dev.binnacle.reports.run.LatencyHistogram;
import dev.binnacle.reports.run.OutcomeCounts;
import dev.binnacle.reports.run.RunEnvironment;
import dev.binnacle.reports.run.RunIdentity;
import dev.binnacle.reports.run.RunIdentity.RunKind;
import dev.binnacle.reports.run.RunSummary;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.RunWriter;
import dev.binnacle.reports.run.TestedSystem;
import dev.binnacle.reports.run.TimeInterval;
import dev.binnacle.reports.run.TimelineSample;
import dev.binnacle.reports.run.ValidatorResult;
import dev.binnacle.reports.run.ValidatorResult.Evidence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.HdrHistogram.Histogram;

/**
 * Generates a campaign from a seed: one minute, three members, six faults, and their effects on throughput, latency and
 * leadership.
 */
public final class CampaignFixture {
    public static final Instant STARTED = Instant.parse("2026-11-25T03:15:00Z");
    private static final long SECOND = 1_000_000_000L;
    public static final int SECONDS = 60;
    public static final int PER_SECOND = 150;
    public static final List<String> WORKLOADS = List.of("register", "append", "lease", "watch");
    private static final InjectedFault.FaultVerification VERIFIED = new InjectedFault.FaultVerification(true, "seen");

    private final Path directory;
    private final long seed;
    private final Random random;
    private final RunVerdict verdict;

    private CampaignFixture(Path directory, long seed, RunVerdict verdict) {
        this.directory = directory;
        this.seed = seed;
        this.random = new Random(seed);
        this.verdict = verdict;
    }

    /** Writes a run directory with this verdict; the same seed writes the same bytes. */
    public static Path write(Path directory, long seed, RunVerdict verdict) throws IOException {
        new CampaignFixture(directory, seed, verdict).write();
        return directory;
    }

    private void write() throws IOException {
        try (RunWriter writer = RunWriter.create(directory)) {
            for (InjectedFault fault : faults()) {
                writer.fault(fault);
            }
            for (TimelineSample sample : events()) {
                writer.sample(sample);
            }
            long[][] totals = load(writer);
            writeFiles();
            writer.finish(run(totals));
        }
    }

    public static List<InjectedFault> faults() {
        return List.of(
                fault("pause", "SIGSTOP", List.of(new InjectedFault.FaultTarget("n1", "leader")), 8, 12.5),
                fault(
                        "partition",
                        "bridge: iptables DROP",
                        List.of(
                                new InjectedFault.FaultTarget("n2>n3", "link"),
                                new InjectedFault.FaultTarget("n3>n2", "link")),
                        18,
                        26),
                fault("clock", "+10 s, then back", List.of(new InjectedFault.FaultTarget("n3", "follower")), 22, 30),
                fault("kill", "SIGKILL, restarted", List.of(new InjectedFault.FaultTarget("n2", "leader")), 34, 35.2),
                fault(
                        "slow-disk",
                        "write limited to 200 kB/s",
                        List.of(new InjectedFault.FaultTarget("n1", "follower")),
                        38,
                        47),
                new InjectedFault(
                        "compaction",
                        "to the current revision; needs no healing",
                        List.of(new InjectedFault.FaultTarget("n3", "leader")),
                        new InjectedFault.FaultSpan(50 * SECOND, 50 * SECOND + 80_000_000),
                        new InjectedFault.FaultVerification(false, "no response"),
                        null));
    }

    private static InjectedFault fault(
            String name, String detail, List<InjectedFault.FaultTarget> targets, double from, double to) {
        InjectedFault.FaultSpan span = new InjectedFault.FaultSpan((long) (from * SECOND), (long) (to * SECOND));
        return new InjectedFault(name, detail, targets, span, VERIFIED, VERIFIED);
    }

    private static List<TimelineSample> events() {
        return List.of(
                new TimelineSample.LeaderChange(400_000_000L, "n1", 2L),
                new TimelineSample.LeaderChange(9 * SECOND, null, null),
                new TimelineSample.LeaderChange(9_400_000_000L, "n2", 3L),
                new TimelineSample.LeaderChange(34_100_000_000L, null, null),
                new TimelineSample.LeaderChange(35 * SECOND, "n3", 4L),
                new TimelineSample.UnavailableWindow(new TimeInterval(8_100_000_000L, 9_500_000_000L), "writes"),
                new TimelineSample.UnavailableWindow(new TimeInterval(34 * SECOND, 35_100_000_000L), "writes"));
    }

    /** Whether the cluster has no leader at this time, so that no operation succeeds. */
    private static boolean isWithoutLeader(double second) {
        return (second > 8.1 && second < 9.5) || (second > 34 && second < 35.1);
    }

    /** Writes the operations and returns their numbers by workload and outcome. */
    private long[][] load(RunWriter writer) throws IOException {
        long[][] totals = new long[WORKLOADS.size()][3];
        List<Map<String, Object>> history = new ArrayList<>();
        for (int second = 0; second < SECONDS; second++) {
            long[][] counts = new long[WORKLOADS.size()][3];
            Map<String, Histogram> latencies = new LinkedHashMap<>();
            for (int number = 0; number < PER_SECOND; number++) {
                operation(second, number, new Recording(history, counts, latencies));
            }
            write(writer, second, counts, latencies);
            for (int workload = 0; workload < counts.length; workload++) {
                for (int outcome = 0; outcome < 3; outcome++) {
                    totals[workload][outcome] += counts[workload][outcome];
                }
            }
        }
        writeHistory(history);
        return totals;
    }

    private record Recording(List<Map<String, Object>> history, long[][] counts, Map<String, Histogram> latencies) {}

    private void operation(int second, int number, Recording recording) {
        int workload = random.nextInt(WORKLOADS.size());
        boolean isRead = random.nextInt(3) == 0;
        double at = second + (number + random.nextDouble()) / PER_SECOND;
        double latencyFactor = at > 38 && at < 47 ? 40 : at > 18 && at < 26 ? 9 : 2.5;
        long micros = (long) ((isRead ? 900 : 1800) + Math.exp(random.nextGaussian() * 0.5) * 1000 * latencyFactor);
        int outcome = isWithoutLeader(at) ? (random.nextInt(4) == 0 ? 1 : 2) : random.nextInt(600) == 0 ? 2 : 0;
        if (outcome == 2) {
            micros = 1_000_000L + random.nextInt(200_000);
        }
        recording.counts()[workload][outcome]++;
        recording
                .latencies()
                .computeIfAbsent(isRead ? "range" : "put", tag -> new Histogram(3))
                .recordValue(micros);
        recording.history().add(line(number, isRead, at, micros, outcome));
    }

    private Map<String, Object> line(int number, boolean isRead, double at, long micros, int outcome) {
        Map<String, Object> line = new LinkedHashMap<>();
        long call = (long) (at * SECOND);
        line.put("client", number % 8 + (isRead ? 100 : 0));
        line.put("f", isRead ? "range" : "put");
        line.put("key", "k" + random.nextInt(12));
        if (!isRead) {
            line.put("value", "v" + Long.toString(call / 1000, 36));
        }
        line.put("node", "n" + (random.nextInt(3) + 1));
        line.put("call", call);
        line.put("outcome", List.of("ok", "fail", "info").get(outcome));
        if (outcome < 2) {
            line.put("return", call + micros * 1000);
            line.put("revision", call / 7_000_000 + 2);
        }
        return line;
    }

    private static void write(RunWriter writer, int second, long[][] counts, Map<String, Histogram> latencies)
            throws IOException {
        TimeInterval interval = new TimeInterval(second * SECOND, (second + 1) * SECOND);
        for (int workload = 0; workload < counts.length; workload++) {
            writer.sample(new TimelineSample.Throughput(WORKLOADS.get(workload), interval, outcomes(counts[workload])));
        }
        for (Map.Entry<String, Histogram> latency : latencies.entrySet()) {
            writer.latency(new LatencyHistogram(latency.getKey(), interval, latency.getValue()));
        }
    }

    private static OutcomeCounts outcomes(long[] counts) {
        return new OutcomeCounts(counts[0], counts[1], counts[2]);
    }

    private void writeHistory(List<Map<String, Object>> history) throws IOException {
        history.sort(Comparator.comparingLong(line -> (Long) Objects.requireNonNull(line.get("call"))));
        StringBuilder text = new StringBuilder("{\"format\":\"binnacle-history\",\"version\":1,\"model\":\"etcd\"}\n");
        history.forEach(line -> text.append(JsonText.of(line)).append('\n'));
        Files.writeString(directory.resolve("history.jsonl"), text);
    }

    private void writeFiles() throws IOException {
        Path logs = Files.createDirectories(directory.resolve("logs"));
        for (String member : List.of("n1", "n2", "n3")) {
            StringBuilder log = new StringBuilder();
            for (int line = 0; line < 400; line++) {
                log.append(STARTED.plusMillis(line * 150L)).append("  INFO  ").append(member);
                log.append(line % 40 == 7 ? "  became follower term=" + line / 40 : "  heartbeat round " + line);
                log.append(line == 240 && member.equals("n2") ? "\n<script>alert('a log is text')</script>\n" : "\n");
            }
            Files.writeString(logs.resolve(member + ".log"), log);
        }
        Files.writeString(
                directory.resolve("scenario.txt"),
                "seed " + seed + "; nodes 3; run 60s\nat 8s pause leader for 4.5s\nat 18s partition bridge for 8s\n"
                        + "at 22s clock one +10s for 8s\nat 34s kill leader restart 1s\n");
        if (verdict == RunVerdict.INVALID) {
            Files.writeString(
                    directory.resolve("witness-register.html"),
                    "<!doctype html><title>witness</title><h1>Witness</h1>"
                            + "<p>range k3 returned v1 after put k3 v2 had completed.</p>");
        }
    }

    private RunSummary run(long[][] totals) {
        List<Activity.WorkloadOutcomes> workloads = new ArrayList<>();
        for (int workload = 0; workload < totals.length; workload++) {
            workloads.add(new Activity.WorkloadOutcomes(WORKLOADS.get(workload), outcomes(totals[workload])));
        }
        FaultPlan plan = new FaultPlan(
                List.of("pause", "partition", "clock", "kill", "slow-disk", "compaction", "bit-flip"),
                List.of(new FaultPlan.SkippedFault(
                        "netem-delay", "the kernel has no sch_netem; NFQUEUE is used instead")),
                List.of(
                        new FaultPlan.RequiredFault("kill", "leader", 1),
                        new FaultPlan.RequiredFault("pause", null, 1),
                        new FaultPlan.RequiredFault("bit-flip", "follower", 1)));
        return new RunSummary(
                new RunIdentity(RunKind.CAMPAIGN, "20261125T031500-" + seed, "smoke campaign, " + seed, seed),
                setup(),
                new RunSummary.RunTiming(STARTED, SECONDS * 1000L),
                validators(),
                Activity.ofCampaign(workloads, new Activity.OperationRate(PER_SECOND, PER_SECOND, 50.0), plan));
    }

    private RunEnvironment setup() {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("commit", "06bee41");
        environment.put("jdk", "17.0.15");
        environment.put("kernel", "6.18.44");
        environment.put("cpu", "x86-64");
        environment.put("cores", "2");
        environment.put("memory", "24 GiB");
        return new RunEnvironment(
                List.of(new TestedSystem(
                        "binnacle", "0.1.0 (06bee41)", List.of("n1", "n2", "n3"), "./binnacle server …")),
                "netns",
                List.of(
                        new RunEnvironment.CapabilityStatus("iptables", true, ""),
                        new RunEnvironment.CapabilityStatus("netem", false, "the kernel has no sch_netem")),
                "./binnacle campaign --backend netns --seed " + seed + " --time 60s",
                environment);
    }

    private List<ValidatorResult> validators() {
        Evidence staleRead = new Evidence(
                "range k3 returned v1 at 19.2 s, after put k3 v2 had completed at 19.1 s",
                19_200_000_000L,
                "witness-register.html");
        boolean isInvalid = verdict == RunVerdict.INVALID;
        boolean isUnknown = verdict == RunVerdict.UNKNOWN;
        return List.of(
                new ValidatorResult(
                        "assumptions",
                        RunVerdict.VALID,
                        "Values are unique, clients sequential.",
                        9000L,
                        12L,
                        List.of()),
                new ValidatorResult(
                        "linearizability",
                        isInvalid ? RunVerdict.INVALID : RunVerdict.VALID,
                        isInvalid ? "A read of key k3 returned a stale value." : "The history is linearizable.",
                        8211L,
                        812L,
                        isInvalid ? List.of(staleRead) : List.of()),
                new ValidatorResult(
                        "watch", RunVerdict.VALID, "Ordered, unique, atomic, resumable.", 1420L, 30L, List.of()),
                new ValidatorResult(
                        "durability",
                        isUnknown ? RunVerdict.UNKNOWN : RunVerdict.VALID,
                        isUnknown ? "The final reads failed." : "All acknowledged writes exist.",
                        2900L,
                        9L,
                        List.of()),
                new ValidatorResult(
                        "availability",
                        RunVerdict.VALID,
                        "Unavailable for 2.5 s in 2 windows; the longest took 1.4 s.",
                        null,
                        null,
                        List.of(new Evidence("no write succeeded for 1.4 s", 8_100_000_000L, null))),
                new ValidatorResult(
                        "raft-invariants",
                        RunVerdict.NOT_APPLICABLE,
                        "This system writes no trace.",
                        null,
                        null,
                        List.of()));
    }
}
