package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Cluster;
import dev.binnacle.local.Directories;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The nodes of one run. There is a subclass for each way to run a node. */
abstract class NodeCluster extends Cluster {
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, Task<?>> firstStarts = new LinkedHashMap<>();
    private final Map<String, Path> logs = new ConcurrentHashMap<>();

    /** Creates the nodes with their directories, and starts all of them at once. */
    final void start(Plan<?> plan, Path directory, Path logFolder) throws IOException {
        for (int number = 1; number <= plan.nodes.count(); number++) {
            Node node = new Node(this, number);
            createVolume(node.name(), directory, plan.hasPowerCuts());
            if (plan.hasPowerCuts()) {
                Directories.delete(node.directory().resolve("lost+found")); // servers refuse a directory that has files
            }
            logs.put(node.name(), logFolder.resolve(node.name() + ".log"));
            nodes.add(node);
        }
        nodes.forEach(node -> firstStarts.put(node.name(), beginFirstStart(node)));
        for (Task<?> start : firstStarts.values()) {
            start.await(startLimit(plan));
        }
    }

    abstract Task<?> beginFirstStart(Node node);

    Duration startLimit(Plan<?> plan) {
        return plan.recoveryTimeout;
    }

    /** Ends a node for good, also one whose start has failed. */
    abstract void discard(Node node) throws Exception;

    /** Frees what the nodes have shared, after all of them have ended. */
    abstract void closeNetwork() throws IOException;

    /** What is known about the end of a node that does not run. */
    String explainEnd(Node node) throws IOException {
        return "its log " + log(node) + " ends with:\n" + ManagedProcess.endOfLog(log(node));
    }

    /** @throws IOException if a fault of links would have no effect */
    void requireControlOfLinks() throws IOException {}

    /** Whether a fault of these links, such as {@code n1>n2}, can have met any traffic. */
    boolean controlsAnyOf(List<String> links) {
        return true;
    }

    abstract String host();

    abstract int port(Node node, String name);

    abstract int mappedPort(Node node, int exposedPort);

    abstract int peerPort(Node from, Node to, String name);

    abstract int advertisedPort(Node node, String name);

    abstract Optional<Object> server(Node node);

    final List<Node> nodes() {
        return List.copyOf(nodes);
    }

    final Node node(String name) {
        return nodes.get(members().indexOf(name));
    }

    final Path log(Node node) {
        return Objects.requireNonNull(logs.get(node.name()));
    }

    @Override
    public final List<String> members() {
        return nodes.stream().map(Node::name).toList();
    }

    @Override
    public final String describeRunning(String member) {
        return "running";
    }

    /** @throws IOException with the explanation if a node does not run, although no fault is active */
    final void requireRunning() throws IOException {
        for (Node node : nodes) {
            if (!isRunning(node.name())) {
                throw new IOException(node + " has ended by itself; " + explainEnd(node));
            }
        }
    }

    /** Ends all nodes and frees their resources. It goes on after a failure, and returns all failures. */
    final List<String> close() {
        List<Task<?>> stops = new ArrayList<>();
        firstStarts.forEach((name, start) -> stops.add(Task.run("the stop of " + name, () -> {
            start.interrupt();
            start.join();
            discard(node(name));
        })));
        List<String> failures = new ArrayList<>();
        stops.forEach(stop -> await(stop, failures));
        await(Task.run("the removal of the network", this::closeNetwork), failures);
        await(Task.run("the removal of the disks", this::closeVolumes), failures);
        return failures;
    }

    private static void await(Task<?> task, List<String> failures) {
        try {
            task.await(Task.LIMIT);
        } catch (IOException e) {
            failures.add(String.valueOf(e.getMessage()));
        }
    }
}
