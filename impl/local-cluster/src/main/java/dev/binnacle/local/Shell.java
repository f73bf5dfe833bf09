package dev.binnacle.local;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs commands of the operating system. */
public final class Shell {
    private static final long TIMEOUT_S = 30;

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
        Process process = new ProcessBuilder(new ArrayList<>(command))
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException(String.join(" ", command) + " did not end within " + TIMEOUT_S + " s");
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + String.join(" ", command) + " ran", e);
        }
        if (process.exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " ended with " + process.exitValue() + ": " + output);
        }
        return output;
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
