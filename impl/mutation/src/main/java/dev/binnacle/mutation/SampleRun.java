package dev.binnacle.mutation;

import dev.binnacle.mutation.worker.CheckOutcome;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Runs a sample against the simulation, and the survivors against the unit tests of one module after the other. */
final class SampleRun {
    /** The modules whose tests run mutated code within their own JVM, each before those that use it. */
    static final List<String> TESTED_MODULES = List.of(
            "impl/raft",
            "impl/statemachine",
            "impl/store",
            "impl/wal",
            "impl/backend",
            "impl/transport",
            "impl/replication",
            "impl/datadir",
            "impl/node",
            "impl/backup",
            "impl/etcd",
            "impl/backup-commands");

    private static final long BASELINE_CPU_MS_MAX = 300_000;
    private static final long BASELINE_IDLE_MS_MAX = 60_000;

    /** Most tests of a module reach its common code, and the one that looks at a mutant may be any of them. */
    private static final int TRIED_OWN_TEST_COUNT_MAX = 200;

    private static final int TRIED_OTHER_TEST_COUNT_MAX = 15;

    private final Path root;
    private final Path folder;
    private final List<GeneratedMutant> sample;
    private final PrintStream progress;
    private final List<String> failingChecks = new ArrayList<>();

    /** @param folder has the results of an earlier run of the same sample, code and limits, or none */
    SampleRun(Path root, Path folder, List<GeneratedMutant> sample, PrintStream progress) {
        this.root = root;
        this.folder = folder;
        this.sample = sample;
        this.progress = progress;
    }

    /** The checks that have failed without a mutant, and were therefore not used. */
    List<String> failingChecks() {
        return failingChecks;
    }

    Map<GeneratedMutant, MutantFate> simulate(int seedCount, int triedCountMax) throws IOException {
        List<String> options = new ProjectLayout(root).workerOptions(System.getProperty("java.class.path"));
        try (var workers = new WorkerPool(folder, folder, options, List.of("seeds", Integer.toString(seedCount)))) {
            Map<String, CheckOutcome> baseline = baseline("seeds", workers, sample);
            return run(
                    "seeds",
                    workers,
                    (worker, mutant) -> new MutantTrial(worker, baseline, triedCountMax, true),
                    sample);
        }
    }

    Map<GeneratedMutant, MutantFate> test(List<GeneratedMutant> survivors) throws IOException {
        Map<GeneratedMutant, MutantFate> fates = new HashMap<>();
        List<GeneratedMutant> left = new ArrayList<>(survivors);
        for (String module : TESTED_MODULES) {
            if (canReachAny(root.resolve(module), left)) {
                test(root.resolve(module), left).forEach((mutant, fate) -> fates.merge(mutant, fate, MutantFate::plus));
                left.removeIf(mutant ->
                        fates.getOrDefault(mutant, MutantFate.NOT_REACHED).isDetected());
            }
        }
        return fates;
    }

    private boolean canReachAny(Path module, List<GeneratedMutant> mutants) throws IOException {
        String classPath = ProjectLayout.testClassPath(module);
        for (String type : mutants.stream().map(GeneratedMutant::type).collect(Collectors.toSet())) {
            Path owner = root.relativize(new ProjectLayout(root).moduleOf("main", type));
            if (classPath.contains("/" + owner + "/target/")) {
                return true;
            }
        }
        return false;
    }

    private Map<GeneratedMutant, MutantFate> test(Path module, List<GeneratedMutant> mutants) throws IOException {
        Path testClasses = module.resolve("target/test-classes");
        List<String> options = new ProjectLayout(root).workerOptions(ProjectLayout.testClassPath(module));
        String stage = "tests-of-" + module.getFileName();
        try (var workers = new WorkerPool(folder, module, options, List.of("tests", testClasses.toString()))) {
            Map<String, CheckOutcome> baseline = baseline(stage, workers, mutants);
            return run(
                    stage,
                    workers,
                    (worker, mutant) -> new MutantTrial(worker, baseline, triedTestCountMax(module, mutant), false),
                    mutants);
        }
    }

    private static int triedTestCountMax(Path module, GeneratedMutant mutant) {
        boolean isOwn = mutant.type().startsWith(module.getFileName() + "/");
        return isOwn ? TRIED_OWN_TEST_COUNT_MAX : TRIED_OTHER_TEST_COUNT_MAX;
    }

    /** Runs each check once, with a probe for each mutant. */
    private Map<String, CheckOutcome> baseline(String stage, WorkerPool workers, List<GeneratedMutant> mutants)
            throws IOException {
        Map<String, Map<Integer, GeneratedMutant>> probes = new TreeMap<>();
        mutants.forEach(mutant -> probes.computeIfAbsent(mutant.className(), name -> new TreeMap<>())
                .put(sample.indexOf(mutant), mutant));
        Map<String, byte[]> probed = new TreeMap<>();
        probes.forEach((name, own) -> probed.put(name, ProbeWriter.withProbes(MutantGenerator.original(name), own)));

        ResultFile saved = new ResultFile(folder.resolve(stage + ".probes.tsv"));
        Map<String, CheckOutcome> outcomes = new ConcurrentHashMap<>();
        List<String> checks = workers.checkNames();
        progress.println(stage + ": running " + checks.size() + " checks without a mutant");
        workers.forEach(checks, (worker, check) -> {
            String outcome = saved.computeIfAbsent(
                    check,
                    () -> worker.run(check, probed, BASELINE_CPU_MS_MAX, BASELINE_IDLE_MS_MAX)
                            .format());
            outcomes.put(check, CheckOutcome.parse(outcome));
        });
        Map<String, CheckOutcome> inOrder = new LinkedHashMap<>();
        for (String check : checks) {
            CheckOutcome outcome = Objects.requireNonNull(outcomes.get(check));
            inOrder.put(check, outcome);
            if (!outcome.hasPassed()) {
                failingChecks.add(stage + ": " + MutantTrial.shortName(check) + ": " + outcome.failure());
            }
        }
        return inOrder;
    }

    private Map<GeneratedMutant, MutantFate> run(
            String stage,
            WorkerPool workers,
            BiFunction<CheckExecutor, GeneratedMutant, MutantTrial> trialOn,
            List<GeneratedMutant> mutants)
            throws IOException {
        ResultFile saved = new ResultFile(folder.resolve(stage + ".mutants.tsv"));
        Map<GeneratedMutant, MutantFate> fates = new ConcurrentHashMap<>();
        workers.forEach(mutants, (worker, mutant) -> {
            MutantFate fate = MutantFate.parse(saved.computeIfAbsent(mutant.id(), () -> {
                byte[] code = ProbeWriter.stoppable(new MutantGenerator().mutated(mutant), mutant);
                return trialOn.apply(worker, mutant)
                        .run(sample.indexOf(mutant), Map.of(mutant.className(), code))
                        .format();
            }));
            fates.put(mutant, fate);
            if (fate.triedCount() > 0) {
                progress.println(stage + ": " + fates.size() + "/" + mutants.size() + " " + mutant.description() + ": "
                        + fate.summary());
            }
        });
        return fates;
    }
}
