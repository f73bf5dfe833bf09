package dev.binnacle.checker.cycles;

import dev.binnacle.checker.search.Budget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Orders reads by the values of registers that only grow, and by the clients that made them. */
public final class ValueOrders {
    private final int[] clients; // by operation
    private final Map<Object, TreeMap<Long, List<Integer>>> readsByKey = new HashMap<>();

    /** @param clients the client of each operation, in the order of calls */
    public ValueOrders(int[] clients) {
        this.clients = clients.clone();
    }

    public void add(int operation, Object key, long value) {
        readsByKey
                .computeIfAbsent(key, each -> new TreeMap<>())
                .computeIfAbsent(value, each -> new ArrayList<>(2))
                .add(operation);
    }

    /** Returns reads each of which must precede the next one, and the last one the first. */
    public Optional<List<Integer>> findCycle(Budget budget) {
        DependencyGraph graph = new DependencyGraph(clients.length);
        Map<Integer, Integer> lastOfClient = new HashMap<>();
        boolean[] isRead = new boolean[clients.length];
        for (TreeMap<Long, List<Integer>> reads : readsByKey.values()) {
            int instant = -1; // a node between the reads of one value and those of the next
            for (List<Integer> equal : reads.values()) {
                int next = graph.addNode();
                for (int operation : equal) {
                    isRead[operation] = true;
                    graph.add(instant, operation, DependencyGraph.WW);
                    graph.add(operation, next, DependencyGraph.WW);
                }
                graph.add(instant, next, DependencyGraph.WW);
                instant = next;
            }
        }
        for (int operation = 0; operation < clients.length; operation++) {
            if (isRead[operation]) {
                Integer before = lastOfClient.put(clients[operation], operation);
                graph.add(before == null ? -1 : before, operation, DependencyGraph.PROCESS);
            }
        }
        CycleSearch search = new CycleSearch(graph, budget);
        List<CycleSearch.Cycle> cycles = search.findAll();
        if (cycles.isEmpty() && !search.isComplete()) {
            budget.requireTimeNow();
        }
        return cycles.isEmpty()
                ? Optional.empty()
                : Optional.of(cycles.get(0).nodes().stream()
                        .filter(node -> node < clients.length)
                        .toList());
    }
}
