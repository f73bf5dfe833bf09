package dev.binnacle.system.e2e.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The process that runs one client library. {@code src/test/clients/README.md} has its commands. Thread-safe. */
final class Driver implements AutoCloseable {
    final String client;
    private final Process process;
    private final PrintStream commands;
    private final Map<String, Task> tasks = new ConcurrentHashMap<>();

    Driver(String client, Path program, Path log) throws IOException {
        this.client = client;
        process = new ProcessBuilder(program.toString())
                .redirectError(log.toFile())
                .start();
        commands = new PrintStream(process.getOutputStream(), true, UTF_8);
        Thread reader = new Thread(() -> process.inputReader(UTF_8).lines().forEach(this::onReport), client);
        reader.setDaemon(true);
        reader.start();
    }

    private void onReport(String line) {
        String[] fields = line.split("\t", 3);
        Objects.requireNonNull(tasks.get(fields[0]), line).onReport(fields[1], fields[2]);
    }

    synchronized Task start(String command, String session, List<String> arguments) {
        Task task = new Task(String.valueOf(tasks.size()));
        tasks.put(task.id, task);
        commands.println(Stream.concat(Stream.of(task.id, command, session), arguments.stream())
                .collect(Collectors.joining("\t")));
        return task;
    }

    boolean isBehindProxy() {
        return client.equals("grpc-proxy");
    }

    boolean isGo() {
        return client.startsWith("go-") || isBehindProxy();
    }

    /**
     * Such a client keeps a stream whose watch has failed for its token, and puts each new watch on that stream. So a
     * new watch works only if something else, such as a compaction, has ended the earlier watches before.
     */
    boolean keepsStreamWithOldToken() {
        return client.equals("npm-etcd3") || isBehindProxy();
    }

    boolean canRequireLeader() {
        return isGo() || client.startsWith("jetcd-");
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        commands.close();
    }
}
