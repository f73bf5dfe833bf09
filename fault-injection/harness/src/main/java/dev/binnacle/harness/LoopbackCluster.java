package dev.binnacle.harness;

import dev.binnacle.harness.network.ClientNetwork;
import dev.binnacle.harness.network.Link;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.harness.network.SocketTable;
import dev.binnacle.harness.network.TcpProxy;
import dev.binnacle.local.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Nodes that share the loopback interface. Relays inject the faults of links and of clients. In a test with such
 * faults all callers get relays, so each connection that passes none is one that a fault may have missed.
 */
abstract class LoopbackCluster extends NodeCluster {
    static final String HOST = "127.0.0.1";

    private static final int PROBE_TIMEOUT_MS = 1_000;

    private final Map<DirectTraffic.Port, Integer> ports = new ConcurrentHashMap<>();
    private final Set<String> namesForClients = ConcurrentHashMap.newKeySet();
    private final Set<String> announcedNames = ConcurrentHashMap.newKeySet();
    private final DirectTraffic directTraffic = new DirectTraffic(relays()::hasCalledFrom);
    private volatile Set<String> allowedBypasses = Set.of();
    private volatile boolean hasFaultsOfLinks;
    private volatile boolean hasFaultsOfTraffic;

    LoopbackCluster(long seed) {
        super(seed);
    }

    @Override
    void prepare(Plan<?> plan, Workspace workspace) throws IOException {
        allowedBypasses = Set.copyOf(plan.allowedBypasses);
        hasFaultsOfLinks = plan.faults.stream().anyMatch(Fault::affectsLinks);
        hasFaultsOfTraffic = hasFaultsOfLinks || plan.faults.stream().anyMatch(Fault::affectsClients);
    }

    /** Whether the nodes share the network of this JVM. */
    boolean sharesNetwork() {
        return true;
    }

    /** The node from which a connection to a relay comes, if it comes from one and {@link #knowsCallers}. */
    Optional<String> memberOf(Socket caller) throws IOException {
        return Optional.empty();
    }

    boolean knowsCallers() {
        return false;
    }

    /** The ports of the nodes, and the callers that are known. */
    DirectTraffic.Owners owners() {
        Map<Integer, DirectTraffic.Port> byNumber = new HashMap<>();
        ports.forEach((port, number) -> byNumber.put(number, port));
        return new DirectTraffic.Owners(byNumber, Map.of());
    }

    @Override
    final String host() {
        return HOST;
    }

    @Override
    final int port(Node node, String name) {
        return ports.computeIfAbsent(new DirectTraffic.Port(node.name(), name), key -> {
            try {
                return FreePort.next();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    final int mappedPort(Node node, int exposedPort) {
        throw new IllegalArgumentException("only containers have exposed ports; name the port, as in port(\"client\")");
    }

    /** Some systems know a node by its address, so each peer gets a port of its own only if a fault needs that. */
    @Override
    int peerPort(Node from, Node to, String name) {
        if (!hasFaultsOfTraffic) {
            return port(to, name);
        }
        return relayPort(from.name(), socket -> Optional.of(from.name()), to, port(to, name));
    }

    @Override
    boolean relaysClientsAt(String portName) {
        return super.relaysClientsAt(portName)
                || (hasFaultsOfLinks && sharesNetwork() && !allowedBypasses.contains(portName));
    }

    /** The search for a caller is slow, so it is made only at the ports that nodes can know. */
    @Override
    final TcpProxy.Callers callersOfClientRelay(Node.Caller caller, String portName) {
        (caller == Node.Caller.ANNOUNCER ? announcedNames : namesForClients).add(portName);
        return socket -> (announcedNames.contains(portName) ? memberOf(socket) : Optional.<String>empty())
                .or(() -> Optional.of(ClientNetwork.CLIENTS));
    }

    /** The ports that the node has got, by their names. */
    final Map<String, Integer> portsOf(Node node) {
        Map<String, Integer> own = new TreeMap<>();
        ports.forEach((port, number) -> {
            if (port.node().equals(node.name())) {
                own.put(port.name(), number);
            }
        });
        return own;
    }

    /** A process in the network of the node. */
    long pidInNetworkOf(Node node) {
        return ProcessHandle.current().pid();
    }

    /** Where it can, it reads the table of sockets, which no server notices. */
    @Override
    final Map<Node, Map<String, Boolean>> probePorts() {
        Map<Long, List<SocketTable.Entry>> tables = new HashMap<>();
        Map<Node, Map<String, Boolean>> states = new HashMap<>();
        for (Node node : nodes()) {
            states.put(
                    node,
                    probePorts(node, () -> tables.computeIfAbsent(pidInNetworkOf(node), LoopbackCluster::listeners)));
        }
        return states;
    }

    private static List<SocketTable.Entry> listeners(long pid) {
        return Stream.of("tcp", "udp")
                .flatMap(protocol -> SocketTable.readListeners(pid, protocol).stream())
                .toList();
    }

    Map<String, Boolean> probePorts(Node node, Supplier<List<SocketTable.Entry>> listeners) {
        Map<String, Boolean> states = new TreeMap<>();
        portsOf(node)
                .forEach((name, port) -> states.put(
                        name,
                        SocketTable.isAvailable()
                                ? listeners.get().stream().anyMatch(socket -> socket.localPort() == port)
                                : accepts(port)));
        return states;
    }

    private static boolean accepts(int port) {
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PROBE_TIMEOUT_MS);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    @Override
    Optional<String> doubtAboutEnd(Node node) {
        return portsOf(node).values().stream()
                .filter(LoopbackCluster::accepts)
                .findFirst()
                .map(port -> "its port " + port + " was still open, so its server has not ended");
    }

    @Override
    void runOwnCode(String member, Procedure<Node> code) throws Exception {
        if (hasFaultsOfTraffic && sharesNetwork()) {
            directTraffic.disregard(owners(), () -> super.runOwnCode(member, code));
        } else {
            super.runOwnCode(member, code);
        }
    }

    @Override
    final void beginWatchingTraffic(Fault fault) {
        if (sharesNetwork()) {
            directTraffic.begin(fault, owners());
        }
    }

    @Override
    final Optional<String> findBypass(Fault fault, Set<Link> links) {
        return fault.affectsClients() ? findBypassOfClients(fault) : findBypassOfLinks(fault, links);
    }

    private Optional<String> findBypassOfClients(Fault fault) {
        if (!sharesNetwork()) {
            return Optional.empty();
        }
        return describe(
                directTraffic.portNames(
                        fault,
                        owners(),
                        (caller, port) -> caller.equals(ClientNetwork.CLIENTS)
                                || (caller.equals(DirectTraffic.UNKNOWN_CALLER)
                                        && namesForClients.contains(port.name()))),
                "it has missed traffic that passes no relay at the port '%s'; let the nodes announce the address of"
                        + " forClients(), or run them as commands and as root; if only nodes connect directly, add %s");
    }

    private Optional<String> findBypassOfLinks(Fault fault, Set<Link> links) {
        Set<String> direct = new TreeSet<>();
        if (sharesNetwork()) {
            DirectTraffic.Owners owners = owners();
            direct.addAll(DirectTraffic.udpPortNames(owners));
            direct.addAll(directTraffic.portNames(
                    fault,
                    owners,
                    (caller, port) -> caller.equals(DirectTraffic.UNKNOWN_CALLER)
                            || links.contains(new Link(caller, port.node()))));
        }
        return describe(
                        direct,
                        "it has missed traffic that passes no relay at the port '%s'; give it a peerPort(...), or run"
                                + " the nodes as commands and as root; if that traffic may go on, add %s")
                .or(() -> describe(
                        knowsCallers() ? Set.of() : announcedNames,
                        "the nodes know the address for clients of the port '%s', where it cannot tell them from"
                                + " clients; run them as commands; if they do not call each other there, add %s"));
    }

    /** @param format gets the names, and the call that allows them */
    private Optional<String> describe(Set<String> portNames, String format) {
        Set<String> names = new TreeSet<>(portNames);
        names.removeAll(allowedBypasses);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(format.formatted(
                        String.join("', '", names), "allowBypass(\"" + String.join("\", \"", names) + "\")"));
    }

    @Override
    String explainSilentLinks() {
        return "these nodes do not connect through the harness, or have learnt each other's own addresses; tell each"
                + " node its peers with peerPort(...) or advertisedPort(...), or run the nodes as commands and as root";
    }

    @Override
    public MemberNetwork network() {
        return relays();
    }

    @Override
    void closeNetwork() throws IOException {}
}
