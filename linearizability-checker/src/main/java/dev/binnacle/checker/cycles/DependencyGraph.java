package dev.binnacle.checker.cycles;

import java.util.Arrays;

/** A graph of transactions. Each edge has a reason why its source precedes its target. */
final class DependencyGraph {
    static final int WW = 1;
    static final int WR = 2;
    static final int RW = 4;
    static final int PROCESS = 8;
    static final int REAL_TIME = 16;

    /** The reasons that come from keys and values. */
    static final int DATA = WW | WR | RW;

    private int[] firstEdges; // by node: the last edge added, or -1
    private int nodeCount;
    private int[] nextEdges = new int[64];
    private int[] targets = new int[64];
    private int[] reasons = new int[64];
    private int edgeCount;

    DependencyGraph(int nodes) {
        this.firstEdges = new int[Math.max(1, nodes)];
        this.nodeCount = nodes;
        Arrays.fill(firstEdges, -1);
    }

    int nodeCount() {
        return nodeCount;
    }

    /** Adds an edge, unless one of the nodes is negative or both are the same. */
    void add(int from, int target, int reason) {
        if (from == target || from < 0 || target < 0) {
            return;
        }
        if (edgeCount == targets.length) {
            nextEdges = Arrays.copyOf(nextEdges, edgeCount * 2);
            targets = Arrays.copyOf(targets, edgeCount * 2);
            reasons = Arrays.copyOf(reasons, edgeCount * 2);
        }
        targets[edgeCount] = target;
        reasons[edgeCount] = reason;
        nextEdges[edgeCount] = firstEdges[from];
        firstEdges[from] = edgeCount++;
    }

    /** Adds a node that stands for an instant instead of a transaction. */
    int addNode() {
        if (nodeCount == firstEdges.length) {
            firstEdges = Arrays.copyOf(firstEdges, nodeCount * 2);
            Arrays.fill(firstEdges, nodeCount, firstEdges.length, -1);
        }
        return nodeCount++;
    }

    int firstEdge(int node) {
        return firstEdges[node];
    }

    int nextEdge(int edge) {
        return nextEdges[edge];
    }

    int target(int edge) {
        return targets[edge];
    }

    int reason(int edge) {
        return reasons[edge];
    }

    static String name(int reason) {
        return switch (reason) {
            case WW -> "ww";
            case WR -> "wr";
            case RW -> "rw";
            case PROCESS -> "process";
            default -> "real time";
        };
    }
}
