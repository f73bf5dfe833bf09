package dev.binnacle.harness;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** How the nodes of a test are started. {@link ContainerNodes} has a third way. Each run starts new nodes. */
public final class Nodes {
    private static final int COUNT_MAX = 100;

    /** The ways to run a node. */
    enum Kind {
        JVM,
        COMMAND,
        CONTAINER
    }

    private final Kind kind;
    private final int count;
    private final Function<Long, NodeCluster> clusterOfSeed;

    Nodes(Kind kind, int count, Function<Long, NodeCluster> clusterOfSeed) {
        if (count < 1 || count > COUNT_MAX) {
            throw new IllegalArgumentException("a test has 1 to " + COUNT_MAX + " nodes, not " + count);
        }
        this.kind = kind;
        this.count = count;
        this.clusterOfSeed = clusterOfSeed;
    }

    /**
     * Objects in the JVM of the test. All nodes start at once, each on a thread of its own.
     *
     * @param start starts a node with the data in its directory, at first and after each stop
     * @param stop ends a node and frees its ports. A kill calls it too, so it should be the most abrupt way there is.
     */
    public static <S> Nodes inJvm(int count, Call<Node, S> start, Procedure<S> stop) {
        return new Nodes(Kind.JVM, count, seed -> new JvmCluster<>(seed, start, stop));
    }

    /**
     * Commands on this machine, which must run Linux. Each must stay in the foreground. A fault also hits all processes
     * that the command has started.
     *
     * @param command returns the program and its arguments, for each start of a node
     */
    public static Nodes ofCommand(int count, Call<Node, List<String>> command) {
        return ofCommand(count, command, true);
    }

    /** @param mayUseRoot false to run as a user without root does */
    static Nodes ofCommand(int count, Call<Node, List<String>> command, boolean mayUseRoot) {
        return new Nodes(Kind.COMMAND, count, seed -> new CommandCluster(seed, command, mayUseRoot));
    }

    Kind kind() {
        return kind;
    }

    int count() {
        return count;
    }

    List<String> names() {
        return IntStream.rangeClosed(1, count).mapToObj(number -> "n" + number).toList();
    }

    NodeCluster newCluster(long seed) {
        return clusterOfSeed.apply(seed);
    }
}
