package dev.binnacle.harness;

import dev.binnacle.harness.cluster.ProcessSuspension;
import dev.binnacle.harness.cluster.Suspension;
import dev.binnacle.local.ConnectionOwners;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Nodes that are commands on this machine, each with all processes that it starts. */
final class CommandCluster extends LoopbackCluster {
    private static final long TERMINATION_TIMEOUT_MS = 5_000;

    private record Started(ManagedProcess process, ProcessSuspension suspension) {}

    private final Call<Node, List<String>> command;
    private final ConnectionOwners owners = new ConnectionOwners();
    private final Map<String, Started> started = new ConcurrentHashMap<>();

    CommandCluster(long seed, Call<Node, List<String>> command) {
        super(seed);
        this.command = command;
    }

    @Override
    Task<?> beginFirstStart(Node node) {
        return Task.run("the start of " + node, () -> launch(node, command.apply(node)));
    }

    @Override
    public void restart(String member) throws IOException {
        if (!isRunning(member)) {
            Node node = node(member);
            launch(
                    node,
                    Task.call("the start of " + node, () -> command.apply(node)).await(Task.LIMIT));
        }
    }

    private void launch(Node node, List<String> words) throws IOException {
        ManagedProcess process = ManagedProcess.startGroup(words, Map.of(), log(node));
        owners.addMember(node.name(), process.pid());
        started.put(node.name(), new Started(process, new ProcessSuspension(process)));
    }

    private Started started(String member) {
        return Objects.requireNonNull(started.get(member), member);
    }

    @Override
    public boolean isRunning(String member) {
        return started(member).process().isAlive();
    }

    @Override
    public void kill(String member) {
        started(member).process().kill();
    }

    @Override
    public void terminate(String member) {
        started(member).process().terminate(TERMINATION_TIMEOUT_MS);
    }

    /** Only a server that may end by itself removes its shared memory and its sockets. */
    @Override
    void discard(Node node) {
        if (started.containsKey(node.name())) {
            terminate(node.name());
        }
    }

    @Override
    public void stopAtOnce(List<String> targets) throws IOException {
        ManagedProcess.signal("STOP", processesOf(targets));
    }

    @Override
    public void continueAtOnce(List<String> targets) throws IOException {
        ManagedProcess.signal("CONT", processesOf(targets));
    }

    private List<ManagedProcess> processesOf(List<String> targets) {
        return targets.stream().map(member -> started(member).process()).toList();
    }

    @Override
    public Suspension suspension(String member) {
        return started(member).suspension();
    }

    @Override
    int advertisedPort(Node node, String name) {
        return proxyPort("all", owners::memberOf, node, name);
    }

    @Override
    Optional<Object> server(Node node) {
        return Optional.empty();
    }
}
