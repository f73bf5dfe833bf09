package dev.binnacle.spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tlc2.TLC;

/**
 * Runs TLC in a separate process, because it keeps its state in static fields.
 *
 * @param workerCount number of worker threads
 * @param heapMb heap size of the process
 * @param timeoutSeconds time limit
 * @param isMeasuringCoverage whether TLC counts the evaluations of each expression
 * @param isQuick whether the run is too short to benefit from the optimizing compiler; without it such a run takes a
 *     third of the time
 */
record TlcRunner(int workerCount, int heapMb, int timeoutSeconds, boolean isMeasuringCoverage, boolean isQuick) {
    private static final int PROGRESS_EVERY_SECONDS = 60; // as often as TLC prints it
    private static final int COVERAGE_EVERY_MINUTES = 60; // also reported once at the end

    /** Checks a model. {@code modules} has the text of each module by name. */
    TlcReport check(Map<String, String> modules, SpecModel model) {
        return check(modules, model, line -> {});
    }

    /** Checks a model. {@code progress} gets a progress line every minute. */
    TlcReport check(Map<String, String> modules, SpecModel model, Consumer<String> progress) {
        return run(
                modules,
                model.behaviour().module(),
                model.configuration(),
                new Options(List.of(), List.of()),
                progress);
    }

    /**
     * @param modules text by name
     * @param root name of the module to check
     * @param configuration text of the configuration file
     * @param javaOptions options for the process, such as system properties
     */
    TlcReport run(Map<String, String> modules, String root, String configuration, List<String> javaOptions) {
        return run(modules, root, configuration, new Options(javaOptions, List.of()), line -> {});
    }

    /** Checks the invariants on random behaviours, which a seed chooses, in place of all states. */
    TlcReport walk(Map<String, String> modules, String root, String configuration, SpecValues.Walks walks) {
        var ofTlc = List.of(
                "-simulate",
                "num=" + walks.count(),
                "-depth",
                Integer.toString(walks.stepCount()),
                "-seed",
                Long.toString(walks.seed()));
        return run(modules, root, configuration, new Options(List.of(), ofTlc), line -> {});
    }

    private record Options(List<String> ofJava, List<String> ofTlc) {}

    private TlcReport run(
            Map<String, String> modules,
            String root,
            String configuration,
            Options options,
            Consumer<String> progress) {
        try {
            Path directory = Files.createTempDirectory("binnacle-tlc");
            try {
                for (Map.Entry<String, String> module : modules.entrySet()) {
                    Files.writeString(directory.resolve(module.getKey() + ".tla"), module.getValue());
                }
                Files.writeString(directory.resolve(root + ".cfg"), configuration);
                return run(directory, root, options, progress);
            } finally {
                delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while TLC ran on " + root, e);
        }
    }

    private TlcReport run(Path directory, String root, Options options, Consumer<String> progress)
            throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(command(root, options))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean isDone = false;
            for (int elapsedSeconds = 0;
                    elapsedSeconds < timeoutSeconds && !isDone;
                    elapsedSeconds += PROGRESS_EVERY_SECONDS) {
                isDone = process.waitFor(PROGRESS_EVERY_SECONDS, TimeUnit.SECONDS);
                if (!isDone) {
                    progress.accept(TlcReport.progress(Files.readString(output)));
                }
            }
            long durationMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            return isDone
                    ? TlcReport.of(process.exitValue(), Files.readString(output), durationMs)
                    : TlcReport.timedOut(Files.readString(output), durationMs);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private List<String> command(String root, Options options) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMb + "m",
                // TLC unpacks its standard modules into this directory. In a shared directory, parallel runs would
                // overwrite each other's.
                "-Djava.io.tmpdir=.",
                workerCount > 1 ? "-XX:+UseParallelGC" : "-XX:+UseSerialGC"));
        if (isQuick) {
            command.add("-XX:TieredStopAtLevel=1");
        }
        command.addAll(options.ofJava);
        command.addAll(List.of(
                "-cp",
                jar() + System.getProperty("path.separator") + ownClasses(),
                TLC.class.getName(),
                "-nowarning",
                "-workers",
                Integer.toString(workerCount)));
        if (isMeasuringCoverage) {
            command.addAll(List.of("-coverage", Integer.toString(COVERAGE_EVERY_MINUTES)));
        }
        command.addAll(options.ofTlc);
        command.addAll(List.of("-config", root + ".cfg", root + ".tla"));
        return command;
    }

    private static String jar() {
        return locationOf(TLC.class);
    }

    /** Where TLC finds the operators that are implemented in Java. */
    private static String ownClasses() {
        return locationOf(TlcRunner.class);
    }

    private static String locationOf(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the location of " + type + " is not a path", e);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
