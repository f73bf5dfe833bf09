package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonDocument;
import dev.binnacle.reports.json.MalformedFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The contents of a run directory. The history and the logs may be large and are read on demand.
 *
 * @param latencies the contents of {@code latency.hlog}; empty if the file does not exist
 */
public record RunDirectory(
        Path path,
        RunSummary run,
        List<InjectedFault> faults,
        List<TimelineSample> samples,
        List<LatencyHistogram> latencies,
        List<Measurement> measurements) {
    static final String RUN = "run.json";
    static final String FAULTS = "faults.jsonl";
    static final String SAMPLES = "samples.jsonl";
    static final String LATENCY = "latency.hlog";
    static final String MEASUREMENTS = "measurements.jsonl";

    /** Reads all values of a file. */
    private interface LineReader<T> {
        List<T> read(Path file) throws IOException, MalformedFileException;
    }

    public RunDirectory {
        faults = List.copyOf(faults);
        samples = List.copyOf(samples);
        latencies = List.copyOf(latencies);
        measurements = List.copyOf(measurements);
    }

    /**
     * Reads and validates all files except history and logs.
     *
     * @throws MalformedFileException if a file does not conform to the format, or if two files contradict each
     *     other
     */
    public static RunDirectory read(Path path) throws IOException, MalformedFileException {
        Path file = path.resolve(RUN);
        if (!Files.isRegularFile(file)) {
            throw new MalformedFileException(path, 0, "is not a run directory: it has no run.json");
        }
        JsonDocument summary = JsonDocument.read(file);
        RunFile.requireKnownFormat(summary);
        RunSummary run = summary.as(RunSummary.class);
        RunReferenceCheck check = new RunReferenceCheck(run);
        return new RunDirectory(
                path,
                run,
                readIfPresent(path, FAULTS, lines -> JsonDocument.readLines(lines, check::fault)),
                readIfPresent(path, SAMPLES, lines -> JsonDocument.readLines(lines, check::sample)),
                readIfPresent(path, LATENCY, LatencyHistogram::readAll),
                readIfPresent(path, MEASUREMENTS, lines -> JsonDocument.readLines(lines, check::measurement)));
    }

    private static <T> List<T> readIfPresent(Path path, String name, LineReader<T> lines)
            throws IOException, MalformedFileException {
        Path file = path.resolve(name);
        return Files.exists(file) ? lines.read(file) : List.of();
    }

    /** Returns the operations in the order of their calls; none if there is no history. */
    public List<DisplayOperation> operations() throws IOException, MalformedFileException {
        for (String name : List.of("history.jsonl", "history.jsonl.gz")) {
            if (Files.exists(path.resolve(name))) {
                return DisplayHistoryReader.read(path.resolve(name));
            }
        }
        return List.of();
    }

    /** Returns the log files of the members in alphabetical order. */
    public List<Path> logs() throws IOException {
        return files(path.resolve("logs"), ".log");
    }

    /** Returns the checker's pages about violations. */
    public List<Path> witnesses() throws IOException {
        return files(path, ".html").stream()
                .filter(file -> file.getFileName().toString().startsWith("witness"))
                .toList();
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the samples of one kind in the order of the file. */
    public <S extends TimelineSample> List<S> samples(Class<S> kind) {
        return samples.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
