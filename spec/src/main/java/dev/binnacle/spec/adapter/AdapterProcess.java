package dev.binnacle.spec.adapter;

import dev.binnacle.spec.script.AdapterException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** An adapter as a child process. Threads read its output, so that every wait for it has a limit. */
final class AdapterProcess implements AdapterLines {
    private static final int LINE_LENGTH_MAX = 1 << 16;
    private static final int UNREAD_COUNT_MAX = 256;
    private static final int REMARK_COUNT_MAX = 20;
    private static final long EXIT_MS_MAX = 2_000;

    /** A search repeats a failed assertion hundreds of times. */
    private static final String NO_CORE_FILES = "ulimit -c 0; ";

    private final Process process;
    private final Thread outputReader;
    private final Thread errorReader;
    private final LastWords lastWords = new LastWords();
    private final Thread shutdownHook = new Thread(this::kill);

    /** An empty value is the end of the output. */
    private final BlockingQueue<Optional<String>> unread = new ArrayBlockingQueue<>(UNREAD_COUNT_MAX);

    private final BlockingQueue<String> remarks = new ArrayBlockingQueue<>(REMARK_COUNT_MAX);

    /** @param command for the shell */
    AdapterProcess(String command) {
        try {
            this.process = new ProcessBuilder("sh", "-c", NO_CORE_FILES + command).start();
        } catch (IOException e) {
            throw new AdapterException("the adapter cannot be started: " + e.getMessage());
        }
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        this.outputReader = start("adapter-output", this::readOutput);
        this.errorReader = start("adapter-errors", this::readErrors);
    }

    private static Thread start(String name, Runnable task) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void readOutput() {
        try {
            Optional<String> line;
            do {
                line = nextLine(process.getInputStream());
                unread.put(line);
            } while (line.isPresent());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void readErrors() {
        InputStream errors = process.getErrorStream();
        for (Optional<String> line = nextLine(errors); line.isPresent(); line = nextLine(errors)) {
            lastWords.add(line.get());
            while (!remarks.offer(line.get())) {
                remarks.remove();
            }
        }
    }

    /** A line that is too long is split, and its first part gets an end that no answer has. */
    private static Optional<String> nextLine(InputStream in) {
        var line = new ByteArrayOutputStream();
        try {
            int next = in.read();
            while (next >= 0 && next != '\n' && line.size() < LINE_LENGTH_MAX) {
                line.write(next);
                next = in.read();
            }
            String text = line.toString(StandardCharsets.UTF_8) + (line.size() < LINE_LENGTH_MAX ? "" : " ...");
            return next < 0 && text.isEmpty() ? Optional.empty() : Optional.of(text);
        } catch (IOException e) {
            return Optional.empty(); // the process was killed
        }
    }

    @Override
    public void write(String line) {
        lastWords.clear();
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            hasEnded(); // the next read reports what it has printed, or its end
        }
    }

    @Override
    public String read(Duration waitMax) {
        try {
            Optional<String> line = unread.poll(waitMax.toMillis(), TimeUnit.MILLISECONDS);
            if (line == null) {
                throw new AdapterException("is silent for " + waitMax.toSeconds()
                        + " s. It must end each answer with its last line, and flush its output");
            }
            return line.orElseThrow(() -> new AdapterException(
                    hasEnded() ? "ends with exit code " + process.exitValue() : "closes its output"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdapterException("is interrupted");
        }
    }

    private boolean hasEnded() {
        try {
            if (process.waitFor(EXIT_MS_MAX, TimeUnit.MILLISECONDS)) {
                errorReader.join(EXIT_MS_MAX);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !process.isAlive();
    }

    @Override
    public Optional<String> death() {
        return hasEnded() ? lastWords.causeOf(process.exitValue()) : Optional.empty();
    }

    @Override
    public String remarks() {
        return String.join("\n", remarks);
    }

    /** The end of its input asks the adapter to end. */
    @Override
    public void close() {
        List<ProcessHandle> descendants = process.descendants().toList();
        try {
            process.getOutputStream().close();
            hasEnded();
        } catch (IOException e) {
            process.destroy();
        }
        kill();
        descendants.forEach(ProcessHandle::destroyForcibly);
        outputReader.interrupt();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
    }
}
