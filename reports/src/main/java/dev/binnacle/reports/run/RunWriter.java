package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonText;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes a run directory. Each line is flushed at once, so that an aborted run keeps its data. {@code run.json} is
 * written last and marks the run as complete. Thread-safe.
 */
public final class RunWriter implements Closeable {
    private final Path directory;
    private final Map<String, BufferedWriter> writers = new HashMap<>();

    private RunWriter(Path directory) {
        this.directory = directory;
    }

    /**
     * Creates the directory if necessary.
     *
     * @throws IOException if it already contains a run
     */
    public static RunWriter create(Path directory) throws IOException {
        Files.createDirectories(directory);
        if (Files.exists(directory.resolve(RunDirectory.RUN))) {
            throw new IOException(directory + " already contains a run: choose another directory");
        }
        return new RunWriter(directory);
    }

    public synchronized void fault(InjectedFault fault) throws IOException {
        line(RunDirectory.FAULTS, JsonText.of(fault));
    }

    public synchronized void sample(TimelineSample sample) throws IOException {
        line(RunDirectory.SAMPLES, JsonText.of(sample));
    }

    public synchronized void latency(LatencyHistogram latency) throws IOException {
        if (!writers.containsKey(RunDirectory.LATENCY)) {
            line(RunDirectory.LATENCY, LatencyHistogram.HEADER.stripTrailing());
        }
        line(RunDirectory.LATENCY, latency.line());
    }

    public synchronized void measurement(Measurement measurement) throws IOException {
        line(RunDirectory.MEASUREMENTS, JsonText.of(measurement));
    }

    /** Writes {@code run.json} atomically. */
    public synchronized void finish(RunSummary run) throws IOException {
        Path temporaryFile = directory.resolve(RunDirectory.RUN + ".half");
        Files.writeString(temporaryFile, JsonText.lines(run));
        Files.move(temporaryFile, directory.resolve(RunDirectory.RUN), StandardCopyOption.ATOMIC_MOVE);
    }

    private void line(String name, String text) throws IOException {
        BufferedWriter writer = writers.get(name);
        if (writer == null) {
            writer = Files.newBufferedWriter(directory.resolve(name));
            writers.put(name, writer);
        }
        writer.write(text);
        writer.write('\n');
        writer.flush();
    }

    @Override
    public synchronized void close() throws IOException {
        for (BufferedWriter writer : writers.values()) {
            writer.close();
        }
    }
}
