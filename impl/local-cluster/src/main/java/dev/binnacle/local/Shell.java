package dev.binnacle.local;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs commands of the operating system. A command that exceeds its time is killed, together with its children. */
public final class Shell {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

    private Shell() {}

    /** Returns the combined output. Throws an exception that contains it if the exit code is not 0. */
    public static String run(Collection<String> command) throws IOException {
        return run(command, "");
    }

    public static String run(String... command) throws IOException {
        return run(List.of(command), "");
    }

    /** Runs a command with the given standard input. */
    public static String run(Collection<String> command, String input) throws IOException {
        return run(command, input, TIMEOUT);
    }

    static String run(Collection<String> command, String input, Duration timeout) throws IOException {
        String name = String.join(" ", command);
        Process process = new ProcessBuilder(new ArrayList<>(command))
                .redirectErrorStream(true)
                .start();
        // Pipes have no timeout, so other threads use them. The write may fail: a command need not read its input.
        var _ = inBackground(() -> write(input, process));
        Future<String> ended = inBackground(() -> awaitOutput(process));
        try {
            String output = ended.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            if (process.exitValue() != 0) {
                throw new IOException(name + " ended with " + process.exitValue() + ": " + output);
            }
            return output;
        } catch (TimeoutException e) {
            throw new IOException(name + " did not end within " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of " + name, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + name + " ran", e);
        } finally {
            kill(process);
        }
    }

    /** As {@link #run}, for a command that may build, download or restore. It has 30 minutes instead of 30 s. */
    public static String runLong(Collection<String> command) throws IOException {
        return run(command, "", LONG_TIMEOUT);
    }

    public static String runLong(String... command) throws IOException {
        return runLong(List.of(command));
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("shell").start(task);
        return task;
    }

    private static Process write(String input, Process process) throws IOException {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        return process;
    }

    private static String awaitOutput(Process process) throws IOException, InterruptedException {
        byte[] output = process.getInputStream().readAllBytes();
        process.waitFor();
        return new String(output, StandardCharsets.UTF_8).strip();
    }

    /** Uses handles, because {@link Process#destroyForcibly} also closes the pipes, and can block in that. */
    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Whether the command exists and returns exit code 0. */
    public static boolean succeeds(String... command) {
        try {
            run(command);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs a bash script that stops at the first error. */
    public static String script(String text) throws IOException {
        return run(List.of("bash", "-eu"), text);
    }

    /** Returns the text as one word of a shell's command line. */
    public static String quote(String text) {
        return text.matches("[A-Za-z0-9_./=:,+@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
