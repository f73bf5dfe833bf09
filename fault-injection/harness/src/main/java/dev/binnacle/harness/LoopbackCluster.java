package dev.binnacle.harness;

import dev.binnacle.harness.network.Link;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.harness.network.ProxyNetwork;
import dev.binnacle.harness.network.TcpProxy;
import dev.binnacle.local.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Nodes that share the loopback interface. They reach each other through proxies, which inject the faults of links. */
abstract class LoopbackCluster extends NodeCluster {
    private interface Allocation {
        int port() throws IOException;
    }

    private final Map<List<String>, Integer> ports = new HashMap<>(); // guarded by this
    private final ProxyNetwork network;

    LoopbackCluster(long seed) {
        this.network = new ProxyNetwork(seed);
    }

    private synchronized int once(List<String> purpose, Allocation allocation) {
        try {
            Integer port = ports.get(purpose);
            if (port == null) {
                port = allocation.port();
                ports.put(purpose, port);
            }
            return port;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The port of the one proxy for these callers in front of a port of the node. */
    final int proxyPort(String callersName, TcpProxy.Callers callers, Node node, String name) {
        return once(
                List.of(callersName, node.name(), name),
                () -> network.addProxy(node.name(), port(node, name), callers));
    }

    @Override
    final String host() {
        return "127.0.0.1";
    }

    @Override
    final int port(Node node, String name) {
        return once(List.of(node.name(), name), FreePort::next);
    }

    @Override
    final int mappedPort(Node node, int exposedPort) {
        throw new IllegalArgumentException("only containers have exposed ports; name the port, as in port(\"client\")");
    }

    @Override
    final int peerPort(Node from, Node to, String name) {
        return proxyPort(from.name(), socket -> Optional.of(from.name()), to, name);
    }

    @Override
    final boolean controlsAnyOf(List<String> links) {
        return links.stream()
                .map(link -> link.split(">", -1))
                .anyMatch(ends -> network.wasUsed(new Link(ends[0], ends[1])));
    }

    @Override
    public final MemberNetwork network() {
        return network;
    }

    @Override
    final void closeNetwork() throws IOException {
        network.close();
    }
}
