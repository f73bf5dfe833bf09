package dev.binnacle.harness;

import dev.binnacle.harness.network.ClientNetwork;
import dev.binnacle.harness.network.SocketTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the connections to nodes that pass no relay, in the table of sockets. Linux still lists a connection for a
 * minute after it has been closed, so short ones show too, although without their caller.
 */
final class DirectTraffic {
    static final String UNKNOWN_CALLER = "";

    /** A port on which a node listens, or may listen. */
    record Port(String node, String name) {}

    /** Who has which socket now. */
    record Owners(Map<Integer, Port> ports, Map<Long, String> callersByInode) {}

    private record Connection(int callerPort, int nodePort) {}

    private record State(String caller, boolean isOpen) {
        boolean isOfNode() {
            return !caller.equals(UNKNOWN_CALLER) && !caller.equals(ClientNetwork.CLIENTS);
        }

        State withOtherEnd(State other) {
            return new State(caller.equals(UNKNOWN_CALLER) ? other.caller : caller, isOpen || other.isOpen);
        }
    }

    private final IntPredicate isPortOfARelay;
    private final Map<Fault, Set<Connection>> beforeFaults = new HashMap<>();
    private final Set<Connection> ofOwnCode = ConcurrentHashMap.newKeySet();

    DirectTraffic(IntPredicate isPortOfARelay) {
        this.isPortOfARelay = isPortOfARelay;
    }

    void begin(Fault fault, Owners owners) {
        beforeFaults.put(fault, read(owners).keySet());
    }

    /** Does not count the connections that are made while this code runs, unless they turn out to be a node's. */
    void disregard(Owners owners, Task.Work code) throws Exception {
        Set<Connection> before = read(owners).keySet();
        try {
            code.run();
        } finally {
            read(owners).keySet().stream()
                    .filter(each -> !before.contains(each))
                    .forEach(ofOwnCode::add);
        }
    }

    /**
     * The names of the ports that have had direct connections since the fault began.
     *
     * @param matters tells by the caller and the port whether the fault should have met a connection
     */
    Set<String> portNames(Fault fault, Owners owners, BiPredicate<String, Port> matters) {
        Set<Connection> earlier = beforeFaults.getOrDefault(fault, Set.of());
        Set<String> names = new TreeSet<>();
        read(owners).forEach((connection, state) -> {
            Port port = Objects.requireNonNull(owners.ports().get(connection.nodePort()));
            if ((state.isOpen() || !earlier.contains(connection))
                    && (state.isOfNode() || !ofOwnCode.contains(connection))
                    && matters.test(state.caller(), port)
                    && !isPortOfARelay.test(connection.callerPort())) {
                names.add(port.name());
            }
        });
        return names;
    }

    /** No relay carries UDP, so each port on which a node receives datagrams is a direct one. */
    static Set<String> udpPortNames(Owners owners) {
        return SocketTable.read(ProcessHandle.current().pid(), "udp").stream()
                .flatMap(socket -> Stream.ofNullable(owners.ports().get(socket.localPort())))
                .map(Port::name)
                .collect(Collectors.toSet());
    }

    private static Map<Connection, State> read(Owners owners) {
        Map<Connection, State> connections = new HashMap<>();
        for (SocketTable.Entry socket : SocketTable.read(ProcessHandle.current().pid(), "tcp")) {
            if (socket.hasConnected() && owners.ports().containsKey(socket.remotePort())) {
                connections.merge(
                        new Connection(socket.localPort(), socket.remotePort()),
                        new State(
                                owners.callersByInode().getOrDefault(socket.inode(), UNKNOWN_CALLER),
                                socket.isEstablished()),
                        State::withOtherEnd);
            } else if (socket.hasConnected() && owners.ports().containsKey(socket.localPort())) {
                connections.merge(
                        new Connection(socket.remotePort(), socket.localPort()),
                        new State(UNKNOWN_CALLER, socket.isEstablished()),
                        State::withOtherEnd);
            }
        }
        return connections;
    }
}
