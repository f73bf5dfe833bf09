package dev.binnacle.harness;

import java.nio.file.Path;
import java.util.List;

/** One node of the system under test. Its name, directory and ports stay the same when it restarts. */
public final class Node {
    private final NodeCluster cluster;
    private final int number;

    Node(NodeCluster cluster, int number) {
        this.cluster = cluster;
        this.number = number;
    }

    /** Counted from 1. */
    public int number() {
        return number;
    }

    /** {@code n1}, {@code n2} and so on. Containers reach each other by these names. */
    public String name() {
        return "n" + number;
    }

    /** All nodes of the test, including this one. */
    public List<Node> nodes() {
        return cluster.nodes();
    }

    /**
     * The directory for the node's data, which is empty at first and deleted at the end. A power cut hits only this.
     */
    public Path directory() {
        return cluster.volume(name()).directory();
    }

    /** The host at which the test reaches the node. Commands and nodes in the JVM must listen there. */
    public String host() {
        return cluster.host();
    }

    /**
     * A free port for a command or a node in the JVM to listen on. The same name, such as "client", gives the same
     * port.
     */
    public int port(String name) {
        return cluster.port(this, name);
    }

    /** The port at which the test reaches an exposed port of a container. */
    public int port(int exposedPort) {
        return cluster.mappedPort(this, exposedPort);
    }

    /** {@link #host} and {@link #port(String)}, with a colon between them. */
    public String address(String portName) {
        return host() + ":" + port(portName);
    }

    /**
     * The port to which this node must connect to reach a {@linkplain #port(String) port} of a peer, so that partitions
     * and delays affect the connection. For the node itself, it is the port on which it listens.
     */
    public int peerPort(Node peer, String name) {
        return peer.number == number ? port(name) : cluster.peerPort(this, peer, name);
    }

    /**
     * Like {@link #peerPort}, for a command that tells its peers where to reach it: one port at which all of them reach
     * a port of this node.
     */
    public int advertisedPort(String name) {
        return cluster.advertisedPort(this, name);
    }

    /**
     * The object that the latest start of a node in the JVM has returned, or the node's container.
     *
     * @throws IllegalStateException if there is none now
     */
    public <S> S server(Class<S> type) {
        return type.cast(cluster.server(this)
                .orElseThrow(() -> new IllegalStateException(
                        name() + " has no server object now: it is a command, or it is not running")));
    }

    @Override
    public String toString() {
        return name();
    }
}
