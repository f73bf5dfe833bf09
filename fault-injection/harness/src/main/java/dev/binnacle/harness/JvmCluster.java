package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Suspension;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Nodes that are objects in this JVM. A restart returns at once, because a start may wait for peers that are started
 * later.
 */
final class JvmCluster<S> extends LoopbackCluster {
    /** A stop that waits for its disk is interrupted after this time. */
    private static final Duration STOP_WITHOUT_POWER = Duration.ofSeconds(10);

    private static final int CAUSES_MAX = 5;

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
        Optional<Task<?>> lastStop = beginStop(member);
        if (lastStop.isPresent()) {
            lastStop.get().await(Task.LIMIT);
        }
    }

    /** Most stores write when they are closed, so the stop may fail in any way. It only has to end. */
    @Override
    void endWithoutPower(String member) throws IOException {
        Task<?> stopping = beginStop(member).orElseThrow();
        for (Duration limit : List.of(STOP_WITHOUT_POWER, Task.LIMIT)) {
            try {
                stopping.await(limit);
            } catch (IOException e) {
                if (!stopping.isDone() && limit.equals(Task.LIMIT)) {
                    throw e;
                }
            }
        }
        lastStops.remove(member);
    }

    private Optional<Task<?>> beginStop(String member) {
        Task<S> started = starts.remove(member);
        if (started != null) {
            lastStops.put(member, Task.run("the stop of " + member, () -> {
                Optional<S> server = started.join();
                if (server.isPresent()) {
                    stop.accept(server.get());
                }
            }));
        }
        return Optional.ofNullable(lastStops.get(member));
    }

    @Override
    Optional<String> doubtAboutEnd(Node node) {
        return portsOf(node).isEmpty()
                ? Optional.of("it has no port that could show its end; the stop must make its calls fail")
                : super.doubtAboutEnd(node);
    }

    @Override
    boolean hasStarted(Node node) {
        return server(node).isPresent();
    }

    @Override
    public String describeEnded() {
        return "its stop has returned";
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
                .map(failure -> "its start has failed: " + withCauses(failure))
                .orElse("it was not started again");
    }

    private static String withCauses(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .map(Throwable::toString)
                .collect(Collectors.joining(", because of "));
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
