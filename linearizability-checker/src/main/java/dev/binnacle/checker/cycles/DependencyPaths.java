package dev.binnacle.checker.cycles;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the paths of ww and wr edges that an order of the transactions has, with the versions in that order. */
final class DependencyPaths {
    private final DependencyGraph known;
    private final DependencyGraph chosen; // from each writer to the next one of the same key
    private final TopologicalOrder order;

    /** How a search reached a transaction. */
    private record Arrival(int from, boolean isChosen) {}

    /** @param writersOfKeys the writers of each key, in the order */
    DependencyPaths(DependencyGraph known, TopologicalOrder order, Collection<int[]> writersOfKeys) {
        this.known = known;
        this.order = order;
        this.chosen = new DependencyGraph(known.nodeCount());
        for (int[] writers : writersOfKeys) {
            for (int index = 1; index < writers.length; index++) {
                chosen.add(writers[index - 1], writers[index], DependencyGraph.WW);
            }
        }
    }

    /** Returns empty if there is no path. Otherwise each edge returned would reverse a pair of writers on one. */
    Optional<List<OrderConstraints.Edge>> waysToCut(int start, int goal) {
        Map<Integer, Arrival> arrivals = new HashMap<>();
        Deque<Integer> queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty() && !arrivals.containsKey(goal)) {
            int node = queue.remove();
            for (DependencyGraph graph : List.of(known, chosen)) {
                for (int edge = graph.firstEdge(node); edge >= 0; edge = graph.nextEdge(edge)) {
                    int target = graph.target(edge);
                    boolean isDependency = (graph.reason(edge) & (DependencyGraph.WW | DependencyGraph.WR)) != 0;
                    if (isDependency
                            && order.position(target) <= order.position(goal)
                            && arrivals.putIfAbsent(target, new Arrival(node, graph.equals(chosen))) == null) {
                        queue.add(target);
                    }
                }
            }
        }
        if (!arrivals.containsKey(goal)) {
            return Optional.empty();
        }
        List<OrderConstraints.Edge> reversals = new ArrayList<>();
        for (int node = goal; node != start; ) {
            Arrival arrival = Objects.requireNonNull(arrivals.get(node));
            if (arrival.isChosen) {
                reversals.add(new OrderConstraints.Edge(node, arrival.from));
            }
            node = arrival.from;
        }
        return Optional.of(reversals);
    }
}
