package dev.binnacle.harness.zoo;

import dev.binnacle.harness.Node;
import dev.binnacle.harness.zoo.Packet.Kind;
import dev.binnacle.harness.zoo.Packet.Wire;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The driver of the zoo's system. */
final class Client implements AutoCloseable {
    private static final int QUESTION_TIMEOUT_MS = 30_000;

    /** How it finds a node. */
    enum Routing {
        STAYS,
        /** It begins each call at its own node, and then tries the others. */
        FAILS_OVER,
        /** It asks its own node for the address of the primary, and connects there. */
        ASKS_FOR_ADDRESSES
    }

    /** No node has accepted the request. */
    static final class Refusal extends IOException {
        Refusal(String message) {
            super(message);
        }
    }

    /** What all clients of a test have in common. */
    record Driver(Case.Place place, Routing routing, int timeoutMs, RoundTrips roundTrips) {}

    private final RoundTrips roundTrips;
    private final String host;
    private final int timeoutMs;
    private final List<Integer> ports;
    private final Map<Integer, Wire> wires = new ConcurrentHashMap<>();

    Client(Node node, Driver driver) throws IOException {
        roundTrips = driver.roundTrips();
        timeoutMs = driver.timeoutMs();
        host = node.host();
        List<Integer> all = IntStream.range(0, Replica.COUNT)
                .mapToObj(step -> node.nodes().get((node.number() - 1 + step) % Replica.COUNT))
                .map(driver.place()::clientPortOf)
                .toList();
        ports = switch (driver.routing()) {
            case STAYS -> all.subList(0, 1);
            case FAILS_OVER -> all;
            case ASKS_FOR_ADDRESSES -> List.of(askForThePrimary(all));
        };
    }

    private int askForThePrimary(List<Integer> known) throws IOException {
        for (int port : known) {
            try (Wire wire = Wire.connect(host, port, timeoutMs)) {
                return wire.call(new Packet(Kind.WHERE_IS_THE_PRIMARY, 0)).number();
            } catch (ConnectException refused) {
                // The next node is asked.
            }
        }
        throw new Refusal("no node names the primary");
    }

    static boolean ask(Node node, Case.Place place, Kind question) throws IOException {
        try (Wire wire = Wire.connect(node.host(), place.clientPortOf(node), QUESTION_TIMEOUT_MS)) {
            return wire.call(new Packet(question, 0)).kind() == Kind.OK;
        }
    }

    /** After a broken connection, it repeats the request once. */
    void add(long value) throws IOException {
        if (roundTrips.isWatching() && hasBadConnection()) {
            return;
        }
        try {
            call(Kind.ADD, value);
        } catch (Refusal | NoQuorum answered) {
            throw answered;
        } catch (IOException broken) {
            try {
                call(Kind.ADD_AGAIN, value);
            } catch (Refusal refusal) {
                throw broken;
            }
        }
    }

    private boolean hasBadConnection() throws IOException {
        try {
            roundTrips.measure(wireTo(ports.getFirst()));
        } catch (IOException broken) {
            close();
        }
        return roundTrips.areBad();
    }

    List<Integer> read() throws IOException {
        return Facts.untakenValues(call(Kind.READ, 0).facts());
    }

    private static final class NoQuorum extends IOException {}

    /** A node without a quorum may have stored the request, which is harmless to repeat at the next one. */
    Packet call(Kind kind, long value) throws IOException {
        boolean mayHaveHadEffect = false;
        for (int port : ports) {
            try {
                Packet answer = wireTo(port).call(new Packet(kind, Math.toIntExact(value)));
                if (answer.kind() == Kind.OK) {
                    return answer;
                }
                mayHaveHadEffect |= answer.kind() == Kind.NO_QUORUM;
            } catch (ConnectException refused) {
                // The next node is tried.
            } catch (IOException e) {
                close();
                throw e;
            }
        }
        throw mayHaveHadEffect ? new NoQuorum() : new Refusal("no node has accepted " + kind);
    }

    private Wire wireTo(int port) throws IOException {
        Wire wire = wires.get(port);
        if (wire == null) {
            wire = Wire.connect(host, port, timeoutMs);
            wires.put(port, wire);
        }
        return wire;
    }

    @Override
    public void close() throws IOException {
        for (Wire wire : wires.values()) {
            wire.close();
        }
        wires.clear();
    }
}
