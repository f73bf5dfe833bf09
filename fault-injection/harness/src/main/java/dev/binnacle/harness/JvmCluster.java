package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Suspension;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Nodes that are objects in this JVM. Nothing waits for a restart, because a start may wait for peers that are started
 * later.
 */
final class JvmCluster<S> extends LoopbackCluster {
    private final Call<Node, S> start;
    private final Procedure<S> stop;
    private final Map<String, Task<S>> starts = new ConcurrentHashMap<>(); // of the nodes that should run
    private final Map<String, Task<?>> lastStops = new ConcurrentHashMap<>();

    JvmCluster(long seed, Call<Node, S> start, Procedure<S> stop) {
        super(seed);
        this.start = start;
        this.stop = stop;
    }

    @Override
    Task<?> beginFirstStart(Node node) {
        Task<S> task = Task.call(
                "the start of " + node, () -> Objects.requireNonNull(start.apply(node), "it has returned null"));
        starts.put(node.name(), task);
        return task;
    }

    @Override
    public void restart(String member) {
        if (!starts.containsKey(member) && !Thread.currentThread().isInterrupted()) {
            beginFirstStart(node(member));
        }
    }

    @Override
    public boolean isRunning(String member) {
        Task<S> task = starts.get(member);
        return task != null && task.failure().isEmpty();
    }

    @Override
    public void kill(String member) throws IOException {
        Task<S> started = starts.remove(member);
        if (started != null) {
            lastStops.put(member, Task.run("the stop of " + member, () -> {
                Optional<S> server = started.join();
                if (server.isPresent()) {
                    stop.accept(server.get());
                }
            }));
        }
        Task<?> lastStop = lastStops.get(member);
        if (lastStop != null) {
            lastStop.await(Task.LIMIT);
        }
    }

    @Override
    public void terminate(String member) throws IOException {
        kill(member);
    }

    @Override
    void discard(Node node) throws IOException {
        Optional.ofNullable(starts.get(node.name())).ifPresent(Task::interrupt);
        kill(node.name());
    }

    @Override
    public Suspension suspension(String member) throws IOException {
        throw new IOException("nodes in the JVM cannot be paused");
    }

    @Override
    String explainEnd(Node node) {
        return Optional.ofNullable(starts.get(node.name()))
                .flatMap(Task::failure)
                .map(failure -> "its start has failed: " + failure)
                .orElse("it was not started again");
    }

    @Override
    int advertisedPort(Node node, String name) {
        throw new IllegalArgumentException(
                "within one JVM, a proxy cannot tell its callers apart; give each peer a peerPort(...) instead");
    }

    @Override
    Optional<Object> server(Node node) {
        return Optional.ofNullable(starts.get(node.name())).flatMap(Task::resultNow);
    }
}
