package dev.binnacle.replication.counter;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Runs {@link CounterMain}, and sends requests to it. Thread-safe. */
final class CounterProcess {
    private static final long TIMEOUT_SECONDS = 120;

    private final Process process;
    private final PrintStream requests;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, CompletableFuture<OptionalLong>> replies = new ConcurrentHashMap<>();

    CounterProcess(Path log, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), CounterMain.class.getName()));
        command.addAll(arguments);
        this.process = new ProcessBuilder(command).redirectError(log.toFile()).start();
        this.requests = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        new Thread(() -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(this::onReply)).start();
    }

    private void onReply(String line) {
        String[] words = line.split(" ", 2);
        if (words[0].matches("[0-9]+")) { // the JVM prints its own warnings here too
            replyTo(Long.parseLong(words[0]))
                    .complete(
                            words[1].matches("-?[0-9]+")
                                    ? OptionalLong.of(Long.parseLong(words[1]))
                                    : OptionalLong.empty());
        }
    }

    private CompletableFuture<OptionalLong> replyTo(long id) {
        return replies.computeIfAbsent(id, any -> new CompletableFuture<>());
    }

    private OptionalLong await(long id) {
        return replyTo(id)
                .applyToEither(process.onExit().thenApply(ended -> OptionalLong.empty()), reply -> reply)
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Returns false if the process ends first. */
    boolean awaitReady() {
        return await(0).isPresent();
    }

    /** Empty after a failure, whose effect is unknown. */
    OptionalLong call(String request) {
        long id = lastId.incrementAndGet();
        requests.println(id + " " + request);
        return await(id);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    int awaitExit() {
        return process.onExit()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()
                .exitValue();
    }

    void kill() {
        process.toHandle().destroyForcibly();
        awaitExit();
    }
}
