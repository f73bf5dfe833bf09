package dev.binnacle.mutation.planted;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.mutation.ProjectLayout;
import dev.binnacle.mutation.WorkerProcess;
import dev.binnacle.mutation.planted.PatchCompiler.Patch;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.refinement.CodeProof;
import dev.binnacle.spec.smt.Export;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs each kind of check on patched classes. The checks do not know of the patch. */
final class PatchedRuns implements AutoCloseable {
    private static final long CPU_MS_MAX = 120_000;
    private static final long IDLE_MS_MAX = 300_000;
    private static final long PROCESS_MINUTES_MAX = 15;
    private static final int WORKER_COUNT_MAX = 2;
    private static final CodeProof.Bounds PROOF_BOUNDS = new CodeProof.Bounds(3, 1);
    private static final Pattern INVALID_CHECK = Pattern.compile("(?m)^  INVALID ([\\w-]+):");

    private final ProjectLayout layout;
    private final Path folder;
    private final String backend;
    /** Many entries have the same control run. */
    private final Map<List<Object>, String> failures = new HashMap<>();
    /** By their class paths, from the least recently used. */
    private final Map<String, WorkerProcess> workers = new LinkedHashMap<>();

    PatchedRuns(ProjectLayout layout, Path folder, String backend) {
        this.layout = layout;
        this.folder = folder;
        this.backend = backend;
    }

    /** Empty if the check passes. */
    String failureOf(BugCheck check, int seed, Patch patch) throws IOException {
        List<String> goals =
                check.kind() == BugCheck.CheckKind.PROOF && !patch.classes().isEmpty() ? check.properties() : List.of();
        List<Object> key = List.of(check.kind(), check.subject(), goals, seed, patch.folder());
        String failure = failures.get(key);
        if (failure == null) {
            failure = run(check, seed, patch);
            failures.put(key, failure);
        }
        return failure;
    }

    private String run(BugCheck check, int seed, Patch patch) throws IOException {
        return switch (check.kind()) {
            case PROOF -> prove(check.subject(), check.properties(), patch);
            case CAMPAIGN -> runCampaign(check.subject(), seed, patch);
            case THREADS -> runSchedules(check, patch);
            case TEST -> {
                Path module = layout.moduleOf("test", check.testType());
                String test = "dev.binnacle." + check.subject().replace('/', '.');
                Patch applied = check.readsClassFiles() ? new Patch(patch.folder(), patch.classes(), true) : patch;
                yield runInWorker(module, ProjectLayout.testClassPath(module), List.of("tests", "."), test, applied);
            }
            case SCENARIO -> simulate(seed + " scenario " + layout.regressionScenario(check.subject()), patch);
            default -> simulate(check.runName(seed), patch);
        };
    }

    private String simulate(String run, Patch patch) throws IOException {
        return runInWorker(folder, System.getProperty("java.class.path"), List.of("seeds", "0"), run, patch);
    }

    private String runInWorker(Path directory, String classPath, List<String> suite, String name, Patch patch)
            throws IOException {
        String path = patch.needsNewJvm() ? patch.folder() + File.pathSeparator + classPath : classPath;
        WorkerProcess worker = workers.remove(path);
        if (worker == null) {
            Path own = Files.createTempDirectory(folder, "worker");
            worker = new WorkerProcess(own, directory, layout.workerOptions(path), suite);
        }
        workers.put(path, worker);
        if (workers.size() > WORKER_COUNT_MAX) {
            Objects.requireNonNull(workers.remove(workers.keySet().iterator().next()))
                    .close();
        }
        return worker.run(name, patch.needsNewJvm() ? Map.of() : patch.classes(), CPU_MS_MAX, IDLE_MS_MAX)
                .failure();
    }

    /**
     * The proof only reads the classes, so it needs no JVM of its own. The control run proves the whole part. With a
     * bug only the named goals are tested, because the part would end at the first of several that fail.
     */
    private static String prove(String part, List<String> goals, Patch patch) {
        var proof = new CodeProof(
                name -> Objects.requireNonNullElseGet(
                        patch.classes().get(name.replace('/', '.')), () -> Program.fromClassPath(name)),
                PROOF_BOUNDS);
        if (!proof.partNames().contains(part)) {
            throw new IllegalArgumentException("the proof has no part " + part);
        } else if (!patch.classes().isEmpty()) {
            return goals.stream()
                    .flatMap(goal -> proof.failureOf(part, goal).stream())
                    .findFirst()
                    .orElse("");
        }
        CodeProof.Report report = proof.prove(List.of(part), Export.NONE);
        // A part may leave no goal for the solver. The run with the bug shows that it judges something.
        return report.failures().stream().findFirst().orElse("");
    }

    /** Fray needs a JVM of its own, which the suite {@code threads} starts. */
    private String runSchedules(BugCheck check, Patch patch) throws IOException {
        Path output = Files.createTempFile(folder, "threads", ".txt");
        var command = new ProcessBuilder(
                layout.root().resolve("impl/system-tests/run").toString(),
                "threads",
                "--schedules=" + check.subject().replaceAll(".*, | schedules", ""),
                check.testType() + "#" + check.testMethod() + "$");
        command.environment().put("PATCHED_CLASSES", patch.folder().toString());
        if (succeeds(command, output)) {
            return "";
        }
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith(BugCheck.FAILED_SCHEDULE))
                .findFirst()
                .orElse(BugTrial.NO_VERDICT + "; see " + output);
    }

    private static boolean succeeds(ProcessBuilder command, Path output) throws IOException {
        Process process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        process.onExit()
                .completeOnTimeout(process, PROCESS_MINUTES_MAX, TimeUnit.MINUTES)
                .join()
                .destroy();
        return !process.isAlive() && process.exitValue() == ExitCodes.SUCCESS;
    }

    /** Returns the checks whose verdict is INVALID. */
    private String runCampaign(String lines, int seed, Patch patch) throws IOException {
        Path run = Files.createTempDirectory(patch.folder().getParent(), "campaign");
        Path scenario = Files.writeString(run.resolve("scenario.txt"), lines.replace("; ", "\n"));
        Path output = run.resolve("output.txt");
        ClassReplacingAgent.writeJar(patch.folder().resolveSibling("agent.jar"));
        createUnlinkedCache(run.resolve("cache.txt"));
        var campaign = new ProcessBuilder(
                layout.root().resolve("binnacle").toString(),
                "campaign",
                "--scenario=" + scenario,
                "--seed=" + seed,
                "--duration=16s",
                "--backend=" + backend,
                "--patched-classes=" + patch.folder(),
                "--out=" + run,
                "--no-report");
        if (succeeds(campaign, output)) {
            return "";
        }
        String invalid = INVALID_CHECK
                .matcher(Files.readString(output))
                .results()
                .map(line -> line.group(1))
                .collect(Collectors.joining(", "));
        return invalid.isEmpty() ? BugTrial.NO_VERDICT + "; see " + output : invalid;
    }

    /** The launcher keeps a second cache of classes for members with an agent, which adds this module. */
    private void createUnlinkedCache(Path output) throws IOException {
        var launcher = new ProcessBuilder(layout.root().resolve("binnacle").toString(), "server", "--version");
        launcher.environment().put("BINNACLE_JAVA_OPTS", "--add-modules=java.instrument");
        if (!succeeds(launcher, output)) {
            throw new IOException("the member cannot be built; see " + output);
        }
    }

    @Override
    public void close() {
        workers.values().forEach(WorkerProcess::close);
    }
}
