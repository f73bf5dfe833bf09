package dev.binnacle.checker.cycles;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * A topological order of a graph that grows and shrinks (Pearce and Kelly, 2006). A new edge moves only the nodes
 * between its ends. Edges are removed last in, first out, which leaves the order as it is.
 */
final class TopologicalOrder {
    private static final int NONE = -1;

    private final int[] position;
    private final int[] firstOut;
    private final int[] firstIn;
    private final int[] reachedBy; // by node: the edge by which the latest search reached it
    private final int[] stamps; // by node: the latest search that reached it
    private int stamp;
    private int[] sources = new int[64];
    private int[] targets = new int[64];
    private int[] nextOut = new int[64];
    private int[] nextIn = new int[64];
    private int edgeCount;
    private long work;

    TopologicalOrder(int nodes) {
        position = new int[nodes];
        firstOut = new int[nodes];
        firstIn = new int[nodes];
        reachedBy = new int[nodes];
        stamps = new int[nodes];
        Arrays.fill(firstOut, NONE);
        Arrays.fill(firstIn, NONE);
    }

    /** Adds an edge without a change of the order: before {@link #sort}, or if the order agrees with it. */
    void link(int source, int target) {
        if (edgeCount == sources.length) {
            sources = Arrays.copyOf(sources, 2 * edgeCount);
            targets = Arrays.copyOf(targets, 2 * edgeCount);
            nextOut = Arrays.copyOf(nextOut, 2 * edgeCount);
            nextIn = Arrays.copyOf(nextIn, 2 * edgeCount);
        }
        sources[edgeCount] = source;
        targets[edgeCount] = target;
        nextOut[edgeCount] = firstOut[source];
        nextIn[edgeCount] = firstIn[target];
        firstOut[source] = edgeCount;
        firstIn[target] = edgeCount++;
    }

    /**
     * Computes the order, with lower priorities first where there is a choice. Returns the edges of a cycle, if any.
     */
    List<Integer> sort(int[] priorities) {
        int[] waiting = new int[position.length];
        for (int edge = 0; edge < edgeCount; edge++) {
            waiting[targets[edge]]++;
        }
        PriorityQueue<Integer> ready = new PriorityQueue<>(Comparator.comparingInt(node -> priorities[node]));
        IntStream.range(0, waiting.length).filter(node -> waiting[node] == 0).forEach(ready::add);
        int count = 0;
        while (!ready.isEmpty()) {
            int node = ready.remove();
            position[node] = count++;
            for (int edge = firstOut[node]; edge != NONE; edge = nextOut[edge]) {
                if (--waiting[targets[edge]] == 0) {
                    ready.add(targets[edge]);
                }
            }
        }
        return count == position.length ? List.of() : cycleAmong(waiting);
    }

    /** Every node that still waits has a predecessor that waits, so going backwards ends on a cycle. */
    private List<Integer> cycleAmong(int[] waiting) {
        int node = IntStream.range(0, waiting.length)
                .filter(each -> waiting[each] > 0)
                .findFirst()
                .orElseThrow();
        stamp++;
        while (stamps[node] != stamp) {
            stamps[node] = stamp;
            int edge = firstIn[node];
            while (waiting[sources[edge]] == 0) {
                edge = nextIn[edge];
            }
            node = sources[edge];
        }
        Arrays.fill(position, 0); // the search for a short cycle may pass all nodes
        reach(node, true, 0, node);
        return pathBack(node, node);
    }

    /** Adds an edge and repairs the order. If it would close a cycle, returns the other edges of that instead. */
    List<Integer> add(int source, int target) {
        if (position[source] > position[target]) {
            List<Integer> after = reach(target, true, position[source], source);
            if (stamps[source] == stamp) {
                return pathBack(source, target);
            }
            List<Integer> moved = reach(source, false, position[target], NONE);
            Comparator<Integer> byPosition = Comparator.comparingInt(node -> position[node]);
            moved.sort(byPosition);
            after.sort(byPosition);
            moved.addAll(after);
            int[] places =
                    moved.stream().mapToInt(node -> position[node]).sorted().toArray();
            for (int index = 0; index < places.length; index++) {
                position[moved.get(index)] = places[index];
            }
        }
        link(source, target);
        return List.of();
    }

    /** Returns the nodes that a breadth-first search reaches without passing the position; it ends at the goal. */
    private List<Integer> reach(int start, boolean isForward, int limit, int goal) {
        stamp++;
        List<Integer> reached = new ArrayList<>(List.of(start));
        for (int index = 0; index < reached.size() && (goal == NONE || stamps[goal] != stamp); index++) {
            int node = reached.get(index);
            for (int edge = (isForward ? firstOut : firstIn)[node];
                    edge != NONE;
                    edge = (isForward ? nextOut : nextIn)[edge]) {
                int other = (isForward ? targets : sources)[edge];
                work++;
                if (stamps[other] != stamp && (isForward ? position[other] <= limit : position[other] >= limit)) {
                    stamps[other] = stamp;
                    reachedBy[other] = edge;
                    reached.add(other);
                }
            }
        }
        return reached;
    }

    private List<Integer> pathBack(int end, int start) {
        List<Integer> edges = new ArrayList<>();
        int node = end;
        do {
            edges.add(reachedBy[node]);
            node = sources[reachedBy[node]];
        } while (node != start);
        return edges;
    }

    /** Removes the latest edges until this many are left. */
    void truncate(int count) {
        while (edgeCount > count) {
            edgeCount--;
            firstOut[sources[edgeCount]] = nextOut[edgeCount];
            firstIn[targets[edgeCount]] = nextIn[edgeCount];
        }
    }

    int position(int node) {
        return position[node];
    }

    int source(int edge) {
        return sources[edge];
    }

    int edgeCount() {
        return edgeCount;
    }

    /** Returns the number of edges that all searches have followed. */
    long work() {
        return work;
    }
}
