package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Cluster;
import dev.binnacle.harness.network.ClientNetwork;
import dev.binnacle.harness.network.Link;
import dev.binnacle.harness.network.LinkImpairment;
import dev.binnacle.harness.network.ProxyNetwork;
import dev.binnacle.harness.network.TcpProxy;
import dev.binnacle.local.Directories;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The nodes of one run. There is a subclass for each way to run a node. */
abstract class NodeCluster extends Cluster {
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, Task<?>> firstStarts = new LinkedHashMap<>();
    private final Map<String, Path> logs = new ConcurrentHashMap<>();
    private final Map<List<Object>, Node> views = new ConcurrentHashMap<>();
    private final Set<String> dying = ConcurrentHashMap.newKeySet();
    private final ProxyNetwork relays;
    private final Random random;
    private final IntactFiles intactFiles = new IntactFiles(this);
    private final Map<List<Object>, Integer> relayPorts = new HashMap<>(); // guarded by itself
    private final Map<Object, Map<String, LinkImpairment>> clientImpairmentsByFault = new LinkedHashMap<>();
    private volatile Path directory = Path.of("");
    private volatile boolean hasFaultsOfClients;
    private volatile boolean areClientsImpaired;

    NodeCluster(long seed) {
        this.relays = new ProxyNetwork(seed);
        this.random = new Random(seed);
    }

    /** Creates the nodes with their directories, and starts all of them at once. */
    final void start(Plan<?> plan, Workspace workspace, Path logFolder) throws IOException {
        directory = workspace.directory();
        hasFaultsOfClients = plan.faults.stream().anyMatch(Fault::affectsClients);
        for (int number = 1; number <= plan.nodes.count(); number++) {
            Node node = new Node(this, number, Node.Caller.NODE);
            createVolume(node.name(), directory, plan.needsDisks());
            if (plan.needsDisks()) {
                Directories.delete(node.directory().resolve("lost+found")); // servers refuse a directory that has files
                Shell.run("sync", node.directory().toString());
            }
            logs.put(node.name(), logFolder.resolve(node.name() + ".log"));
            nodes.add(node);
        }
        prepare(plan, workspace);
        nodes.forEach(node -> firstStarts.put(node.name(), beginFirstStart(node)));
        for (Task<?> start : firstStarts.values()) {
            start.await(startLimit(plan));
        }
    }

    /** Called when the nodes exist, and before any starts. */
    void prepare(Plan<?> plan, Workspace workspace) throws IOException {}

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

    /** @throws IOException if the fault would hang, or would miss the data that it is meant for */
    final void prepareFaultOfNode(Fault.Kind kind, String member) throws IOException {
        if ((kind.endsNodes() || kind.needsDisks()) && volume(member).isFrozen()) {
            throw new IOException("another fault has frozen the disk of " + member + "; let that one end first");
        }
        if (kind.needsDisks() || kind == Fault.Kind.DAMAGE) {
            try (Stream<Path> files = Files.list(node(member).directory())) {
                if (files.findAny().isEmpty()) {
                    throw new IOException(
                            member + " keeps no file in its directory(), which is all that the fault hits");
                }
            }
        }
    }

    /** @throws IOException if a fault of links would have no effect */
    void prepareFaultOfLinks() throws IOException {}

    /** Called before a fault of links or of clients begins. */
    void beginWatchingTraffic(Fault fault) {}

    /**
     * Describes traffic that an active fault should have met and has not, with the remedy.
     *
     * @param links those that the fault impairs
     */
    Optional<String> findBypass(Fault fault, Set<Link> links) {
        return Optional.empty();
    }

    /** Runs the code of a fault of the test's own, whose connections are neither a client's nor a peer's. */
    void runOwnCode(String member, Procedure<Node> code) throws Exception {
        code.accept(node(member));
    }

    /** Whether the start of a node that runs has returned. */
    boolean hasStarted(Node node) {
        return true;
    }

    /** For each node, and by the name of each of its ports, whether that accepts now. */
    abstract Map<Node, Map<String, Boolean>> probePorts();

    /** The likely reason why a fault of links has met no traffic. */
    String explainSilentLinks() {
        return "these nodes have sent each other nothing over the network during the fault";
    }

    /** Why a node that was ended may still be there, if that is possible. */
    Optional<String> doubtAboutEnd(Node node) {
        return Optional.empty();
    }

    abstract String host();

    abstract int port(Node node, String name);

    abstract int mappedPort(Node node, int exposedPort);

    abstract int peerPort(Node from, Node to, String name);

    abstract int advertisedPort(Node node, String name);

    abstract Optional<Object> server(Node node);

    /** The node with the addresses for a caller. */
    final Node view(String name, Node.Caller caller) {
        return caller == Node.Caller.NODE
                ? node(name)
                : views.computeIfAbsent(
                        List.of(name, caller), key -> new Node(this, node(name).number(), caller));
    }

    /** For the test's questions. If possible it has the clients' addresses, with which a test may compare answers. */
    final Node viewForQuestions(String name) {
        return view(name, areClientsImpaired ? Node.Caller.TEST : Node.Caller.CLIENT);
    }

    String hostFor(Node.Caller caller, Node node) {
        return caller != Node.Caller.NODE && hasFaultsOfClients ? LoopbackCluster.HOST : host();
    }

    /** The port at which a caller reaches this port of the node. */
    final int portFor(Node.Caller caller, Node node, String name, int port) {
        if (caller == Node.Caller.NODE || !relaysClientsAt(name)) {
            return port;
        }
        return caller == Node.Caller.TEST
                ? relayPort(caller.name(), socket -> Optional.of(caller.name()), node, port)
                : relayPort(ClientNetwork.CLIENTS, callersOfClientRelay(caller, name), node, port);
    }

    boolean relaysClientsAt(String portName) {
        return hasFaultsOfClients;
    }

    /** Called whenever somebody gets the port of a relay for clients. */
    TcpProxy.Callers callersOfClientRelay(Node.Caller caller, String portName) {
        return socket -> Optional.of(ClientNetwork.CLIENTS);
    }

    /** The port of the one relay for these callers in front of a port of the node. */
    final int relayPort(String callersName, TcpProxy.Callers callers, Node node, int port) {
        synchronized (relayPorts) {
            return relayPorts.computeIfAbsent(List.of(callersName, port), key -> {
                try {
                    return relays.addMirror(node.name(), new InetSocketAddress(host(), port), callers);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    /** For all that the run keeps only while it lasts. */
    final Path directory() {
        return directory;
    }

    /** For the places at which files are damaged. */
    final Random random() {
        return random;
    }

    final IntactFiles intactFiles() {
        return intactFiles;
    }

    final ProxyNetwork relays() {
        return relays;
    }

    /** Lets the relays refuse and accept as the nodes do now. */
    final void refreshRelays() {
        try {
            relays.refreshMirrors();
        } catch (IOException taken) {
            // The relay goes on trying to open its port.
        }
    }

    ClientNetwork clientNetwork() {
        return relays;
    }

    /** Replaces the impairments of a fault. If two faults impair the clients of one node, the later one applies. */
    final void impairClients(Object fault, Map<String, LinkImpairment> impairments) throws IOException {
        clientImpairmentsByFault.put(fault, impairments);
        clientImpairmentsByFault.values().removeIf(Map::isEmpty);
        Map<String, LinkImpairment> all = new HashMap<>();
        clientImpairmentsByFault.values().forEach(all::putAll);
        areClientsImpaired = !all.isEmpty();
        clientNetwork().setClientImpairments(all);
    }

    final boolean areClientsImpaired() {
        return areClientsImpaired;
    }

    @Override
    public final void cutPower(String member) throws IOException {
        dying.add(member);
        try {
            volume(member).cutPower();
            endWithoutPower(member);
        } finally {
            dying.remove(member);
        }
    }

    void endWithoutPower(String member) throws IOException {
        kill(member);
    }

    /** Whether the node still runs although its power is off. What it answers then would never reach a client. */
    final boolean isDying(Node node) {
        return dying.contains(node.name());
    }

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
        await(Task.run("the removal of the relays", relays::close), failures);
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
