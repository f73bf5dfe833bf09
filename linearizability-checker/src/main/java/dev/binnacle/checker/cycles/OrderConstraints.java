package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.search.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A consistency model as constraints on one order of all transactions, which also gives the order of the versions of
 * each key. Under snapshot isolation a transaction is two nodes of the order, its begin and its commit (Cerone and
 * Gotsman, 2016); otherwise it is one.
 */
final class OrderConstraints {
    /** A round lists this many writers between a write and its read; the next round has the others. */
    private static final int CLAUSES_PER_READ_MAX = 4;

    /** One node precedes another. */
    record Edge(int source, int target) {}

    /**
     * At least one of the edges must hold.
     *
     * @param key the key whose writes the clause orders
     */
    record Clause(List<Edge> edges, Object key, List<Integer> transactions) {}

    final TopologicalOrder order;

    private final Observations observations;
    private final DependencyGraph graph;
    private final Isolation isolation;
    private final Map<Integer, Integer> readerOfEdge = new HashMap<>(); // for the edges that a read requires

    private final int width; // nodes for each transaction

    /** @param writersKeepRealTime an additional constraint: transactions that write commit in the order of real time */
    OrderConstraints(
            Observations observations, DependencyGraph graph, ConsistencyModel model, boolean writersKeepRealTime) {
        this.observations = observations;
        this.graph = graph;
        this.isolation = Isolation.of(model);
        this.width = isolation == Isolation.SNAPSHOT ? 2 : 1;
        this.order = new TopologicalOrder(width * graph.nodeCount());
        linkKnownEdges(
                DependencyGraph.WW
                        | DependencyGraph.WR
                        | (isolation == Isolation.SNAPSHOT || isolation == Isolation.SERIAL ? DependencyGraph.RW : 0)
                        | (model.implies(ConsistencyModel.STRONG_SESSION_READ_COMMITTED) ? DependencyGraph.PROCESS : 0)
                        | (model.implies(ConsistencyModel.STRONG_READ_COMMITTED) ? DependencyGraph.REAL_TIME : 0),
                writersKeepRealTime);
        if (isolation == Isolation.ATOMIC || isolation == Isolation.MONOTONIC_VIEW) {
            for (AtomicVisibility.Requirement each : AtomicVisibility.requirements(observations)) {
                if (each.source() != Versions.INITIAL && (each.isSeenFirst() || isolation == Isolation.ATOMIC)) {
                    require(each);
                }
            }
        }
    }

    /** Adds the edge from the writer that a reader saw to the one whose version it read. */
    void require(AtomicVisibility.Requirement requirement) {
        readerOfEdge.put(order.edgeCount(), requirement.reader());
        order.link(requirement.seen(), requirement.source());
    }

    /** Returns the transaction whose read requires an edge, or -1. */
    int readerOf(int edge) {
        return readerOfEdge.getOrDefault(edge, -1);
    }

    private void linkKnownEdges(int reasons, boolean writersKeepRealTime) {
        for (int node = 0; node < graph.nodeCount(); node++) {
            if (width == 2) {
                order.link(begin(node), commit(node));
            }
            for (int edge = graph.firstEdge(node); edge >= 0; edge = graph.nextEdge(edge)) {
                int reason = graph.reason(edge) & reasons;
                if (reason == DependencyGraph.RW) {
                    order.link(begin(node), commit(graph.target(edge)));
                } else if (reason != 0) {
                    order.link(commit(node), begin(graph.target(edge)));
                } else if (writersKeepRealTime
                        && graph.reason(edge) == DependencyGraph.REAL_TIME
                        && !onlyReads(graph.target(edge))) {
                    order.link(commit(node), commit(graph.target(edge)));
                }
            }
        }
    }

    private boolean onlyReads(int node) {
        return node < observations.transactions.size()
                && observations.transactions.get(node).steps().stream().allMatch(MicroOperation::isRead);
    }

    private int begin(int transaction) {
        return width * transaction;
    }

    private int commit(int transaction) {
        return width * transaction + width - 1;
    }

    /** Returns the transaction of a node, or -1 if it is an instant of real time. */
    int transactionOf(int node) {
        return node / width < observations.transactions.size() ? node / width : -1;
    }

    /** Returns the places of the nodes in real time, to which the first order comes as close as it can. */
    int[] priorities() {
        int[] priorities = new int[width * graph.nodeCount()]; // instants come as early as possible
        for (int index = 0; index < observations.transactions.size(); index++) {
            RecordedTransaction each = observations.transactions.get(index);
            int middle = each.isOk() ? (each.callAt() + each.returnAt()) >>> 1 : each.callAt();
            priorities[begin(index)] = middle + 1;
            priorities[commit(index)] = middle + 1;
        }
        return priorities;
    }

    /** Returns the transactions that committed, in the order of their commits. */
    int[] commitOrder() {
        return byCommit(IntStream.range(0, observations.transactions.size())
                .filter(each -> observations.isCommitted[each])
                .boxed()
                .toList());
    }

    private int[] byCommit(List<Integer> transactions) {
        long[] packed = new long[transactions.size()];
        Arrays.setAll(
                packed,
                index -> (long) order.position(commit(transactions.get(index))) << Integer.SIZE
                        | transactions.get(index));
        Arrays.sort(packed);
        int[] sorted = new int[packed.length];
        Arrays.setAll(sorted, index -> (int) packed[index]);
        return sorted;
    }

    boolean holds(Edge edge) {
        return order.position(edge.source) < order.position(edge.target);
    }

    Collection<Versions> keys() {
        return observations.keys();
    }

    /** Returns the keys of the transactions in these clauses, whose repair is most likely to violate other clauses. */
    Collection<Versions> keysNear(List<Clause> clauses) {
        if (isolation == Isolation.CAUSAL) {
            return keys(); // its paths cost as much for one key as for all
        }
        return clauses.stream()
                .flatMap(clause -> clause.transactions().stream())
                .filter(transaction -> transaction != Versions.INITIAL)
                .flatMap(transaction -> observations.transactions.get(transaction).steps().stream())
                .map(step -> observations.versions(step.key()))
                .distinct()
                .toList();
    }

    /** Returns clauses that the order violates. If all keys have none, the order shows that the model holds. */
    List<Clause> violated(Collection<Versions> keys, Budget budget) {
        List<Clause> clauses = new ArrayList<>();
        if (!isolation.needsSearch()) {
            return clauses;
        }
        Map<Versions, int[]> writersOf = new LinkedHashMap<>();
        keys.forEach(versions -> writersOf.put(versions, byCommit(versions.writers())));
        DependencyPaths paths =
                isolation == Isolation.CAUSAL ? new DependencyPaths(graph, order, writersOf.values()) : null;
        writersOf.forEach((versions, writers) -> {
            for (Versions.Read read : versions.reads) {
                if (!budget.isExhausted() && (isolation != Isolation.CURSOR || versions.isWrittenBy(read.reader()))) {
                    addMissedWriters(versions.key, writers, read, paths, clauses);
                }
            }
            for (int index = 1; width == 2 && index < writers.length; index++) {
                Edge inOrder = new Edge(commit(writers[index - 1]), begin(writers[index]));
                if (!holds(inOrder)) {
                    Edge reversed = new Edge(commit(writers[index]), begin(writers[index - 1]));
                    clauses.add(new Clause(
                            List.of(inOrder, reversed), versions.key, List.of(writers[index - 1], writers[index])));
                }
            }
        });
        return clauses;
    }

    /** A writer between a write and its read must move before the write, or out of the sight of the read. */
    private void addMissedWriters(
            Object key, int[] writers, Versions.Read read, @Nullable DependencyPaths paths, List<Clause> clauses) {
        int first = read.source() == Versions.INITIAL ? 0 : firstAfter(writers, read.source());
        int end = Math.min(writers.length, first + (paths == null ? CLAUSES_PER_READ_MAX : 1));
        for (int index = first; index < end && holds(new Edge(commit(writers[index]), begin(read.reader()))); index++) {
            int missed = writers[index];
            Optional<List<Edge>> hidden = paths == null
                    ? Optional.of(List.of(new Edge(begin(read.reader()), commit(missed))))
                    : paths.waysToCut(missed, read.reader());
            if (hidden.isPresent()) {
                List<Edge> edges = new ArrayList<>(hidden.get());
                if (read.source() != Versions.INITIAL) {
                    edges.add(new Edge(commit(missed), begin(read.source())));
                }
                clauses.add(new Clause(edges, key, List.of(read.source(), missed, read.reader())));
            }
        }
    }

    private int firstAfter(int[] writers, int source) {
        int low = 0;
        int high = writers.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.position(commit(writers[middle])) <= order.position(commit(source))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
