package dev.binnacle.backend;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Makes system calls of this process fail, also those of RocksDB. Needs strace, and the right to trace a parent. */
public final class Strace {
    /** The calls on files. The question mark lets strace accept a call that this architecture does not have. */
    public static final List<String> CALLS = List.of(
            "openat",
            "?access,faccessat",
            "newfstatat",
            "statx",
            "getdents64",
            "read",
            "pread64",
            "write",
            "fsync",
            "fdatasync",
            "?rename,renameat",
            "?mkdir,mkdirat",
            "?unlink,unlinkat");

    /** The threads on which RocksDB flushes and merges. */
    private static final String BACKGROUND = "rocksdb:";

    private Strace() {}

    /** The usual errors; the system property {@code binnacle.errors} selects others. */
    public static List<String> errors() {
        return List.of(System.getProperty("binnacle.errors", "EACCES,EMFILE,ENOMEM,EIO,ENOSPC,EDQUOT,ESTALE,EROFS")
                .split(","));
    }

    /**
     * Runs {@code action} on this thread, and returns whether a call has failed.
     *
     * @param when which calls with this name fail on this thread, and on each of RocksDB's, as in "3" or "1+"
     */
    public static boolean inject(String call, String error, String when, Runnable action) throws IOException {
        Path trace = Files.createTempFile("strace", ".txt");
        List<String> threads = backgroundThreads();
        threads.add(String.valueOf(
                Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName()));
        // The tracer waits for a line, so that it cannot meet the calls with which this thread starts it.
        Process strace = new ProcessBuilder(
                        "sh",
                        "-c",
                        "read -r line; exec \"$@\"",
                        "sh",
                        "strace",
                        "-o",
                        trace.toString(),
                        "-p",
                        String.join(",", threads),
                        "-e",
                        "trace=" + call,
                        "-e",
                        "inject=" + call + ":error=" + error + ":when=" + when)
                .start();
        try {
            CompletableFuture.runAsync(() -> awaitAttached(strace, threads.size()))
                    .join();
            action.run();
        } finally {
            // On another thread, because sending a signal also needs calls on files.
            CompletableFuture.supplyAsync(strace.toHandle()::destroy).join();
            strace.onExit().join();
            strace.destroy();
        }
        boolean hasFailed = Files.readString(trace, ISO_8859_1).contains("(INJECTED)");
        Files.delete(trace);
        return hasFailed;
    }

    private static void awaitAttached(Process strace, int threadCount) {
        try {
            strace.getOutputStream().close();
            BufferedReader messages = new BufferedReader(new InputStreamReader(strace.getErrorStream(), ISO_8859_1));
            for (int count = 0; count < threadCount; count++) {
                String line = messages.readLine();
                if (line == null || !line.contains("attached")) {
                    throw new IOException("strace cannot trace this process: " + line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> backgroundThreads() throws IOException {
        List<String> threads = new ArrayList<>();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/self/task"))) {
            for (Path task : tasks.toList()) {
                if (nameOf(task).startsWith(BACKGROUND)) {
                    threads.add(String.valueOf(task.getFileName()));
                }
            }
        }
        return threads;
    }

    private static String nameOf(Path task) {
        try {
            return Files.readString(task.resolve("comm"), ISO_8859_1);
        } catch (IOException e) {
            return ""; // the thread has ended
        }
    }
}
