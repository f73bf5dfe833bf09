package dev.binnacle.peers;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures the contenders in turns. The arguments are Binnacle's launcher, the folder for the results, the number of
 * rounds, the seconds for each case, and a regular expression for the names of the contenders. It exits with 1 if a
 * contender has failed, or has acknowledged entries without syncs.
 *
 * <p>A warm-up takes minutes, so each contender has one cluster for all rounds, which rests while the others have their
 * turns. It is not suspended: its members would then elect another leader, whose code for that role is not compiled.
 */
public final class Comparison {
    /** A window of the warm-up runs each case for this time, or for half of a measurement if that is shorter. */
    private static final double WINDOW_CASE_SECONDS = 0.5;

    /** A warm-up ends at the latest after the time of this many measurements. */
    private static final int WARM_UP_CASE_COUNT_MAX = 100;

    /** A turn begins once the resting clusters use less than this share of a core, or after the time of two cases. */
    private static final double RESTING_CORES_MAX = 0.25;

    private static final int RESTING_CHECK_MS = 500;
    private static final int QUORUM = 2;
    private static final double FAILED_SHARE_MAX = 0.01;

    private final long startNs = System.nanoTime();
    private final Path folder;
    private final double seconds;
    private final Results results;
    private final List<RunningCluster> clusters = new ArrayList<>();
    private final List<String> objections = new ArrayList<>();

    private Comparison(Path folder, double seconds) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.seconds = seconds;
        this.results = new Results(folder.resolve("rounds.tsv"));
    }

    public static void main(String[] arguments) throws Exception {
        int roundCount = Integer.parseInt(arguments[2]);
        var comparison = new Comparison(Path.of(arguments[1]).toAbsolutePath(), Double.parseDouble(arguments[3]));
        Contender server = new Binnacle(Path.of(arguments[0]).toAbsolutePath());
        List<Contender> contenders = new ArrayList<>(List.of(new BinnacleRaft(), server));
        for (Aeron.Tuning tuning : Aeron.Tuning.values()) {
            contenders.add(new Aeron(tuning));
        }
        contenders.addAll(List.of(new JRaft(), new Ratis()));
        contenders.removeIf(contender -> !contender.name().matches(arguments[4]));
        Runnable endMembers = () -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(new Thread(endMembers));
        comparison.describeRun(contenders, roundCount);
        comparison.measureLoads(contenders, roundCount);
        for (int round = 1; round <= roundCount; round++) {
            for (Contender contender : contenders) {
                comparison.measureSyncsAndFailover(contender, round);
            }
        }
        comparison.objections.forEach(System.err::println);
        System.exit(comparison.objections.isEmpty() && !contenders.isEmpty() ? 0 : 1);
    }

    private void describeRun(List<Contender> contenders, int roundCount) throws IOException {
        String cpu = Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
        double loadAverage = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        results.add("run", "commit", System.getProperty("peers.commit"));
        results.add("run", "date", LocalDate.now(ZoneOffset.UTC).toString());
        results.add("run", "CPU", cpu);
        results.add("run", "cores", "" + Runtime.getRuntime().availableProcessors());
        results.add("run", "load average before the run", String.format(Locale.ROOT, "%.1f", loadAverage));
        results.add("run", "kernel", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        results.add("run", "JDK", System.getProperty("java.version"));
        results.add("run", "rounds", "" + roundCount);
        results.add("run", "seconds for each case", "" + seconds);
        results.add("run", "limit of a warm-up in seconds", "" + Math.round(WARM_UP_CASE_COUNT_MAX * seconds));
        for (Contender contender : contenders) {
            results.add(contender.name(), "release", contender.release());
        }
    }

    private void measureLoads(List<Contender> contenders, int roundCount) throws Exception {
        try (DiskLimit disk = new DiskLimit(folder)) {
            for (Contender contender : contenders) {
                RunningCluster cluster = new RunningCluster(contender, directoryOf(contender, "loads"));
                clusters.add(cluster);
                dropOnFailure(cluster, () -> warmUp(cluster));
            }
            for (int round = 1; round <= roundCount; round++) {
                print("round %d of %d", round, roundCount);
                for (RunningCluster cluster : List.copyOf(clusters)) {
                    dropOnFailure(cluster, () -> takeTurn(cluster));
                }
                awaitRest();
                for (Case load : Case.ALL) {
                    addLoad("disk", load, disk.run(load, seconds / 3));
                }
                Collections.rotate(clusters, 2);
            }
        } finally {
            for (RunningCluster cluster : clusters) {
                cluster.close();
            }
        }
    }

    private Path directoryOf(Contender contender, String use) {
        return folder.resolve(contender.name().replaceAll("\\W+", "-") + "-" + use);
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    /** A contender that fails does not cost the results of the others. */
    private void dropOnFailure(RunningCluster cluster, Step step) throws Exception {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            object(cluster.name() + " has failed: " + e);
            clusters.remove(cluster);
            cluster.close();
        }
    }

    private void warmUp(RunningCluster cluster) throws IOException, InterruptedException {
        cluster.start();
        WarmUp warmUp = new WarmUp();
        double caseSeconds = Math.min(WINDOW_CASE_SECONDS, seconds / 2);
        long sinceNs = System.nanoTime();
        while (!warmUp.isLevel() && secondsSince(sinceNs) < WARM_UP_CASE_COUNT_MAX * seconds) {
            double sumOfLogarithms = 0;
            for (Case load : Case.ALL) {
                sumOfLogarithms += Math.log1p(cluster.run(load, caseSeconds).perSecond());
            }
            double rate = Math.expm1(sumOfLogarithms / Case.ALL.size());
            warmUp.addWindow(rate);
            results.add(cluster.name(), "warmUpPerSecond", rate);
            print("%s warms up: %,.0f entries a second (geometric mean of the cases)", cluster.name(), rate);
        }
        results.add(cluster.name(), "warmUpSeconds", secondsSince(sinceNs));
        results.add(cluster.name(), "isLevel", warmUp.isLevel() ? 1 : 0);
        results.add(cluster.name(), "leader", cluster.awaitLeader());
        cluster.setResting(true);
    }

    private void takeTurn(RunningCluster cluster) throws IOException, InterruptedException {
        awaitRest();
        cluster.setResting(false);
        cluster.run(Case.MANY_SMALL, seconds / 3);
        long sinceNs = System.nanoTime();
        double othersBefore = cpuSecondsOfAll() - cluster.cpuSeconds();
        for (Case load : Case.ALL) {
            addLoad(cluster.name(), load, cluster.run(load, seconds));
        }
        double others = cpuSecondsOfAll() - cluster.cpuSeconds() - othersBefore;
        results.add(cluster.name(), "restingCores", others / secondsSince(sinceNs));
        results.add(cluster.name(), "leader", cluster.awaitLeader());
        cluster.setResting(true);
    }

    /** A cluster may still merge its files or collect its garbage after its turn. */
    private void awaitRest() throws InterruptedException {
        for (long sinceNs = System.nanoTime(); secondsSince(sinceNs) < 2 * seconds; ) {
            double before = cpuSecondsOfAll();
            TimeUnit.MILLISECONDS.sleep(RESTING_CHECK_MS);
            if (cpuSecondsOfAll() - before < RESTING_CORES_MAX * RESTING_CHECK_MS / 1e3) {
                return;
            }
        }
    }

    private double cpuSecondsOfAll() {
        return clusters.stream().mapToDouble(RunningCluster::cpuSeconds).sum();
    }

    private void addLoad(String subject, Case load, Load result) throws IOException {
        results.add(subject, load.name() + " perSecond", result.perSecond());
        results.add(subject, load.name() + " p99Ms", result.p99Ms());
        results.add(subject, load.name() + " failedShare", result.failedShare());
        results.add(subject, load.name() + " cpuUs", result.cpuUs());
        String name = String.format(
                Locale.ROOT, "%s, %,d bytes, %,d in flight", subject, load.sizeBytes(), load.inFlightCount());
        print("%s: %,.0f entries a second, p99 %.1f ms", name, result.perSecond(), result.p99Ms());
        if (result.failedShare() > FAILED_SHARE_MAX) {
            object(name + ": " + Math.round(100 * result.failedShare()) + " % failed");
        }
    }

    /** Each round needs a new cluster, because the killed leader does not return. */
    private void measureSyncsAndFailover(Contender contender, int round) throws Exception {
        try (RunningCluster cluster = new RunningCluster(contender, directoryOf(contender, "failover-" + round))) {
            cluster.start();
            double syncCount = cluster.syncsPerEntry();
            results.add(contender.name(), "syncsPerEntry", syncCount);
            if (syncCount < QUORUM) {
                object(contender.name() + " has acknowledged entries that no majority has synced");
            }
            cluster.run(Case.ONE_SMALL, seconds / 3); // the members recover from being traced
            double failoverMs = cluster.failoverMs();
            results.add(contender.name(), "failoverMs", failoverMs);
            print(
                    "%s, round %d: %.2f syncs an entry, failover %,.0f ms",
                    contender.name(), round, syncCount, failoverMs);
        } catch (IOException | RuntimeException e) {
            object(contender.name() + " has failed: " + e);
        }
    }

    private void object(String objection) {
        print("%s", objection);
        objections.add(objection);
    }

    private void print(String format, Object... arguments) {
        long elapsed = (long) secondsSince(startNs);
        System.out.printf(
                Locale.ROOT,
                "%2d:%02d %s%n",
                elapsed / 60,
                elapsed % 60,
                String.format(Locale.ROOT, format, arguments));
    }

    private static double secondsSince(long sinceNs) {
        return (System.nanoTime() - sinceNs) / 1e9;
    }
}
