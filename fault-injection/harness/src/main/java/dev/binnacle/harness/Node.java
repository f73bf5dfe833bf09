package dev.binnacle.harness;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One node of the system under test. Its name, directory and ports stay the same when it restarts. */
public final class Node {
    /** For whom the addresses of a node are meant. */
    enum Caller {
        NODE,
        CLIENT,
        /** A node that tells its clients where to connect. Its peers may use these addresses too. */
        ANNOUNCER,
        /** The test's own code while a fault of clients is active, which must not hit it. */
        TEST
    }

    private final NodeCluster cluster;
    private final int number;
    private final Caller caller;

    Node(NodeCluster cluster, int number, Caller caller) {
        this.caller = caller;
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
        return cluster.members().stream()
                .map(name -> cluster.view(name, caller))
                .toList();
    }

    /**
     * This node with the host and the ports at which faults of clients hit a connection. {@code connect} and the
     * operations get it anyway; a node that tells its clients where to connect must announce these addresses.
     */
    public Node forClients() {
        return cluster.view(
                name(), caller == Caller.NODE || caller == Caller.ANNOUNCER ? Caller.ANNOUNCER : Caller.CLIENT);
    }

    /**
     * The directory for the node's data, which is empty at first and deleted at the end. Faults of disks and files
     * hit only this.
     */
    public Path directory() {
        return cluster.volume(name()).directory();
    }

    /** The host at which the test reaches the node. Commands and nodes in the JVM must listen there. */
    public String host() {
        return cluster.hostFor(caller, this);
    }

    /**
     * A free port for a command or a node in the JVM to listen on. The same name, such as "client", gives the same
     * port.
     */
    public int port(String name) {
        return cluster.portFor(caller, this, name, cluster.port(this, name));
    }

    /** The port at which the test reaches an exposed port of a container. */
    public int port(int exposedPort) {
        return cluster.portFor(caller, this, Integer.toString(exposedPort), cluster.mappedPort(this, exposedPort));
    }

    /** {@link #host} and {@link #port(String)}, with a colon between them. */
    public String address(String portName) {
        return host() + ":" + port(portName);
    }

    /**
     * The port to which this node must connect to reach a {@linkplain #port(String) port} of a peer, so that partitions
     * and delays affect the connection. For the node itself, it is the port on which it listens. Commands
     * that run as root need no such port.
     */
    public int peerPort(Node peer, String name) {
        return peer.number == number ? cluster.port(this, name) : cluster.peerPort(this, peer, name);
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
    public boolean equals(@Nullable Object other) {
        return other instanceof Node node && cluster.equals(node.cluster) && number == node.number;
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public String toString() {
        return name();
    }
}
