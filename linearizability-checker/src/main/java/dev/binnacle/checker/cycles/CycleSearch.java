package dev.binnacle.checker.cycles;

import dev.binnacle.checker.search.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Searches for a short cycle of each kind: first by dependencies alone, then with the order of each client, then with
 * real time. What an anomaly implies is not searched for again.
 */
final class CycleSearch {
    /** Each node precedes the next one for the reason at the same index; the last one precedes the first. */
    record Cycle(String name, List<Integer> nodes, List<Integer> reasons) {}

    /** How a cycle continues after its first edge. */
    private enum Shape {
        ANY,
        /** No two rw edges in a row, but at least two of them. */
        SEPARATED,
        /** The first two edges are rw. */
        ADJACENT
    }

    private static final int WRITES = DependencyGraph.WW;
    private static final int READS = DependencyGraph.WW | DependencyGraph.WR;
    private static final int ALL = READS | DependencyGraph.RW;
    private static final String[] SUFFIXES = {"", "-process", "-realtime"};
    private static final int[] ORDERS = {0, DependencyGraph.PROCESS, DependencyGraph.PROCESS | DependencyGraph.REAL_TIME
    };

    /** Edges followed for one kind of cycle. A large component without such a cycle could take quadratic time. */
    private static final long EDGES_MAX = 20_000_000;

    private static final int ARRIVED_BY_RW = 1;
    private static final int HAS_SECOND_RW = 2;

    private final DependencyGraph graph;
    private final Budget budget;
    private final Map<String, Cycle> found = new LinkedHashMap<>();
    private final int[] arrivedBy; // by state of the search: edge + 1
    private final int[] previous; // by state: the state before
    private final int[] stamps; // by state: the search that reached it
    private int stamp;
    private long edgesLeft;
    private boolean isComplete = true;

    CycleSearch(DependencyGraph graph, Budget budget) {
        this.budget = budget;
        this.graph = graph;
        this.arrivedBy = new int[4 * graph.nodeCount()];
        this.previous = new int[4 * graph.nodeCount()];
        this.stamps = new int[4 * graph.nodeCount()];
    }

    /** Returns one cycle of each kind. */
    List<Cycle> findAll() {
        for (int order = 0; order < ORDERS.length; order++) {
            int edges = ORDERS[order];
            String suffix = SUFFIXES[order];
            if (StronglyConnectedComponents.of(graph, ALL | edges).hasCycle()) {
                find("G0", suffix, WRITES | edges, WRITES | edges, Shape.ANY);
                find("G1c", suffix, READS | edges, DependencyGraph.WR, Shape.ANY);
                find("G-single", suffix, READS | edges, DependencyGraph.RW, Shape.ANY);
                find("G-nonadjacent", suffix, READS | edges, DependencyGraph.RW, Shape.SEPARATED);
                find("G2-item", suffix, ALL | edges, DependencyGraph.RW, Shape.ADJACENT);
            }
        }
        return List.copyOf(found.values());
    }

    /** Whether every kind of cycle that exists was found. */
    boolean isComplete() {
        return isComplete;
    }

    private void find(String kind, String suffix, int path, int closing, Shape shape) {
        if (!isImplied(kind, suffix)) {
            findCycle(kind, path, closing, shape);
        }
    }

    /** Each anomaly implies the same one with more edges, and G-single implies the weaker cycles with rw edges. */
    private boolean isImplied(String kind, String suffix) {
        List<String> stronger = switch (kind) {
            case "G0" -> List.of("G0");
            case "G1c" -> List.of("G0", "G1c");
            case "G-single" -> List.of("G-single");
            case "G-nonadjacent" -> List.of("G-single", "G-nonadjacent");
            default -> List.of("G-single", "G-nonadjacent", "G2-item");
        };
        for (String weakerSuffix : SUFFIXES) {
            if (weakerSuffix.equals(suffix)) {
                return false;
            }
            for (String each : stronger) {
                if (found.containsKey(each + weakerSuffix)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Finds a cycle with one edge of a reason in {@code closing} and all others of reasons in {@code path}. */
    private void findCycle(String kind, int path, int closing, Shape shape) {
        StronglyConnectedComponents components = StronglyConnectedComponents.of(
                graph, path | closing | (shape == Shape.SEPARATED ? DependencyGraph.RW : 0));
        edgesLeft = EDGES_MAX;
        for (int node = 0; node < graph.nodeCount(); node++) {
            if (!components.isCyclic(node)) {
                continue;
            }
            for (int edge = graph.firstEdge(node); edge >= 0; edge = graph.nextEdge(edge)) {
                boolean isInside = components.of(graph.target(edge)) == components.of(node);
                if ((graph.reason(edge) & closing) != 0 && isInside) {
                    int end = findPathBack(components, path, edge, node, shape);
                    if (end >= 0) {
                        Cycle cycle = cycle(kind, end);
                        // A closed walk that passes a node twice consists of shorter cycles, which are other anomalies.
                        if (Set.copyOf(cycle.nodes).size() == cycle.nodes.size()) {
                            found.putIfAbsent(cycle.name, cycle);
                            return;
                        }
                    }
                    if (edgesLeft < 0 || budget.timeLeft().isZero()) {
                        isComplete = false;
                        return;
                    }
                }
            }
        }
    }

    /**
     * Breadth-first search from the edge's target back to its source. Returns the last state, -1 if there is no path.
     */
    private int findPathBack(
            StronglyConnectedComponents components, int path, int closingEdge, int source, Shape shape) {
        boolean isSeparated = shape == Shape.SEPARATED;
        stamp++;
        int[] queue = new int[64];
        int queueSize = 0;
        int start = 4 * graph.target(closingEdge) + (isSeparated ? ARRIVED_BY_RW : 0);
        queue[queueSize++] = start;
        reach(start, closingEdge, -1);
        for (int at = 0; at < queueSize; at++) {
            int state = queue[at];
            int node = state >> 2;
            boolean arrivedByRw = (state & ARRIVED_BY_RW) != 0;
            boolean isClosed = isSeparated ? !arrivedByRw && (state & HAS_SECOND_RW) != 0 : true;
            if (node == source && isClosed) {
                return state;
            }
            for (int edge = graph.firstEdge(node); edge >= 0; edge = graph.nextEdge(edge)) {
                edgesLeft--;
                boolean isRw = graph.reason(edge) == DependencyGraph.RW;
                boolean isAllowed = (isSeparated && isRw) ? !arrivedByRw : (graph.reason(edge) & path) != 0;
                isAllowed &= shape != Shape.ADJACENT || at > 0 || isRw;
                int next = 4 * graph.target(edge);
                if (isSeparated) {
                    next += (isRw ? ARRIVED_BY_RW | HAS_SECOND_RW : 0) | (state & HAS_SECOND_RW);
                }
                boolean isInside = components.of(graph.target(edge)) == components.of(source);
                if (isAllowed && isInside && stamps[next] != stamp) {
                    reach(next, edge, state);
                    queue = queueSize == queue.length ? Arrays.copyOf(queue, 2 * queueSize) : queue;
                    queue[queueSize++] = next;
                }
            }
        }
        return -1;
    }

    private void reach(int state, int edge, int from) {
        stamps[state] = stamp;
        arrivedBy[state] = edge;
        previous[state] = from;
    }

    private Cycle cycle(String kind, int end) {
        List<Integer> edges = new ArrayList<>();
        for (int state = end; state >= 0; state = previous[state]) {
            edges.add(arrivedBy[state]);
        }
        Collections.reverse(edges);
        List<Integer> nodes = new ArrayList<>(List.of(end >> 2)); // the last edge leads to the source of the first
        List<Integer> reasons = new ArrayList<>();
        for (int edge : edges) {
            reasons.add(graph.reason(edge));
            nodes.add(graph.target(edge));
        }
        nodes.removeLast();
        String suffix = reasons.contains(DependencyGraph.REAL_TIME)
                ? "-realtime"
                : reasons.contains(DependencyGraph.PROCESS) ? "-process" : "";
        return new Cycle(kind + suffix, nodes, reasons);
    }
}
