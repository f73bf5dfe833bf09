package dev.binnacle.harness;

import dev.binnacle.harness.cluster.ProcessSuspension;
import dev.binnacle.harness.cluster.Suspension;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.host.ClockFile;
import dev.binnacle.harness.host.StartedProcesses;
import dev.binnacle.harness.network.ClientFilters;
import dev.binnacle.harness.network.ClientNetwork;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.harness.network.NetnsNetwork;
import dev.binnacle.harness.network.SharedLoopback;
import dev.binnacle.harness.network.SocketTable;
import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Nodes that are commands on this machine, each with all processes that it starts. For faults of links and of clients,
 * each gets a network namespace if the machine allows that, so that no connection can bypass them.
 */
final class CommandCluster extends LoopbackCluster {
    private static final long TERMINATION_TIMEOUT_MS = 5_000;
    private static final Duration PORT_SEARCH_INTERVAL = Duration.ofMillis(250);
    private static final String PORT_OF_OWN_CHOICE = "of its own choice";

    private record Started(ManagedProcess process, ProcessSuspension suspension) {}

    private record Isolation(SharedLoopback loopback, NetnsNetwork network, Task<?> portSearch) {}

    private final Call<Node, List<String>> command;
    private final boolean mayUseRoot;
    private final CallerSearch callerSearch = new CallerSearch(this::membersByProcess);
    private final Map<String, Started> started = new ConcurrentHashMap<>();
    private final Set<Integer> assignedPorts = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Isolation isolation;
    private volatile @Nullable ClientFilters clientFilters;
    private volatile boolean hasFaultsOfClocks;
    private volatile boolean isClosed;
    private String whyNotIsolated = "";

    CommandCluster(long seed, Call<Node, List<String>> command, boolean mayUseRoot) {
        super(seed);
        this.mayUseRoot = mayUseRoot;
        this.command = command;
    }

    @Override
    void prepare(Plan<?> plan, Workspace workspace) throws IOException {
        super.prepare(plan, workspace);
        hasFaultsOfClocks = plan.faults.stream().anyMatch(fault -> fault.kind() == Fault.Kind.CLOCK);
        boolean filtersClients = plan.faults.stream().anyMatch(Fault::affectsClients)
                && Plan.lack(Capability.DELAYS).isEmpty()
                && ClientFilters.unavailableReason().isEmpty();
        if (!filtersClients && plan.faults.stream().noneMatch(Fault::affectsLinks)) {
            return;
        }
        boolean hasDelays = plan.faults.stream().anyMatch(fault -> fault.kind() == Fault.Kind.DELAY);
        whyNotIsolated = (mayUseRoot ? SharedLoopback.unavailableReason() : Optional.of("root is not to be used"))
                .or(() -> hasDelays ? Plan.lack(Capability.DELAYS) : Optional.empty())
                .orElse("");
        if (whyNotIsolated.isEmpty()) {
            SharedLoopback loopback = new SharedLoopback(workspace.network(), members());
            isolation = new Isolation(
                    loopback, new NetnsNetwork(loopback.namespaces()), Task.run("the search for ports", () -> {
                        while (!isClosed) {
                            connectPorts(loopback);
                            Thread.sleep(PORT_SEARCH_INTERVAL);
                        }
                    }));
            clientFilters = filtersClients ? new ClientFilters(loopback.namespaces(), members()) : null;
        }
    }

    private void connectPorts(SharedLoopback loopback) throws IOException {
        synchronized (assignedPorts) {
            for (Node node : nodes()) {
                portsOf(node).values().stream()
                        .filter(assignedPorts::add)
                        .forEach(port -> loopback.assign(port, node.name()));
            }
        }
        loopback.refresh();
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
        Isolation isolated = isolation;
        List<String> line = new ArrayList<>(StartedProcesses.notingPrefix(directory()));
        line.addAll(words);
        if (isolated != null) {
            connectPorts(isolated.loopback());
            line.addAll(0, isolated.loopback().namespaces().commandPrefix(node.name()));
        }
        Map<String, String> environment = new HashMap<>(StartedProcesses.environment(directory()));
        if (hasFaultsOfClocks) {
            environment.putAll(new ClockFile(directory(), node.name()).environment());
        }
        ManagedProcess process = ManagedProcess.startGroup(line, environment, log(node));
        forget(started.put(node.name(), new Started(process, new ProcessSuspension(process))));
        if (isolated != null) {
            isolated.loopback().watch(node.name(), process.pid());
        }
    }

    private void forget(@Nullable Started ended) throws IOException {
        if (ended != null && hasFaultsOfClocks) {
            ClockFile.removeLeftoversOf(ended.process().pid());
        }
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
    void discard(Node node) throws IOException {
        if (started.containsKey(node.name())) {
            terminate(node.name());
            forget(started(node.name()));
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
        return isolation == null
                ? relayPort(
                        ClientNetwork.CLIENTS,
                        callersOfClientRelay(Node.Caller.ANNOUNCER, name),
                        node,
                        port(node, name))
                : port(node, name);
    }

    @Override
    int peerPort(Node from, Node to, String name) {
        return isolation == null ? super.peerPort(from, to, name) : port(to, name);
    }

    @Override
    public MemberNetwork network() {
        Isolation isolated = isolation;
        return isolated == null ? super.network() : isolated.network();
    }

    @Override
    String explainSilentLinks() {
        return isolation == null
                ? super.explainSilentLinks() + " (" + whyNotIsolated + ")"
                : "these nodes have sent each other nothing over the network during the fault";
    }

    @Override
    ClientNetwork clientNetwork() {
        ClientFilters filters = clientFilters;
        return filters == null ? super.clientNetwork() : filters;
    }

    @Override
    boolean relaysClientsAt(String portName) {
        return clientFilters == null && super.relaysClientsAt(portName);
    }

    @Override
    String hostFor(Node.Caller caller, Node node) {
        Isolation isolated = isolation;
        return caller == Node.Caller.TEST && isolated != null && clientFilters != null
                ? isolated.loopback().unfilteredAddress(node.name())
                : HOST;
    }

    @Override
    void runOwnCode(String member, Procedure<Node> code) throws Exception {
        if (clientFilters != null && areClientsImpaired()) {
            code.accept(view(member, Node.Caller.TEST));
        } else {
            super.runOwnCode(member, code);
        }
    }

    @Override
    boolean sharesNetwork() {
        return isolation == null;
    }

    @Override
    boolean knowsCallers() {
        return sharesNetwork();
    }

    @Override
    Optional<String> memberOf(Socket caller) throws IOException {
        return callerSearch.memberOf(caller);
    }

    @Override
    long pidInNetworkOf(Node node) {
        return sharesNetwork()
                ? super.pidInNetworkOf(node)
                : started(node.name()).process().pid();
    }

    /** A command that has taken no port from the test must listen on one of its own again. */
    @Override
    Map<String, Boolean> probePorts(Node node, Supplier<List<SocketTable.Entry>> listeners) {
        if (!portsOf(node).isEmpty()) {
            return super.probePorts(node, listeners);
        }
        Set<Long> inodes = inodesOf(node.name());
        boolean listens = listeners.get().stream()
                .anyMatch(socket -> socket.protocol().equals("tcp") && inodes.contains(socket.inode()));
        return listens ? Map.of(PORT_OF_OWN_CHOICE, true) : Map.of();
    }

    private Set<Long> inodesOf(String member) {
        Set<Long> inodes = new HashSet<>();
        started(member).process().processes().forEach(process -> inodes.addAll(SocketTable.inodesOf(process.pid())));
        return inodes;
    }

    private Map<ProcessHandle, String> membersByProcess() {
        Map<ProcessHandle, String> members = new HashMap<>();
        started.forEach((member, running) -> running.process().processes().forEach(each -> members.put(each, member)));
        return members;
    }

    private Map<Long, String> membersByInode() {
        Map<Long, String> owners = new HashMap<>();
        started.keySet().forEach(member -> inodesOf(member).forEach(inode -> owners.put(inode, member)));
        return owners;
    }

    /** It adds the ports that the nodes have chosen by themselves, with their numbers as names. */
    @Override
    DirectTraffic.Owners owners() {
        long ownPid = ProcessHandle.current().pid();
        Map<Long, String> callers = membersByInode();
        Map<Integer, DirectTraffic.Port> ports = new HashMap<>(super.owners().ports());
        for (SocketTable.Entry socket : SocketTable.readListeners(ownPid, "tcp")) {
            String member = callers.get(socket.inode());
            if (member != null) {
                ports.putIfAbsent(
                        socket.localPort(), new DirectTraffic.Port(member, Integer.toString(socket.localPort())));
            }
        }
        SocketTable.inodesOf(ownPid).forEach(inode -> callers.put(inode, ClientNetwork.CLIENTS));
        return new DirectTraffic.Owners(ports, callers);
    }

    @Override
    void closeNetwork() throws IOException {
        isClosed = true;
        Optional.ofNullable(clientFilters).ifPresent(ClientFilters::close);
        Isolation isolated = isolation;
        if (isolated != null) {
            isolated.network().close();
            isolated.loopback().close();
            isolated.portSearch().await(Task.LIMIT);
        }
    }

    @Override
    Optional<Object> server(Node node) {
        return Optional.empty();
    }
}
