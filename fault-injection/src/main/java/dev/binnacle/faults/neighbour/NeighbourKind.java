package dev.binnacle.faults.neighbour;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What a generated client has much of. A run takes the kinds in this order, because the last may fill the store. */
public enum NeighbourKind {
    HOT_KEY,
    BUSY_WATCHES,
    SLOW_WATCH,
    RESUMED_FILTERS,
    LEAKED_WATCHES,
    PAUSED_WATCHES,
    WATCHED_DELETE,
    PAUSED_READS,
    ABANDONED_READS,
    LEAKED_CONNECTIONS,
    EXPIRING_LEASES,
    GROWING_STORE;

    /** The workload that has all kinds. */
    public static final String ALL = "neighbours";

    /** The name of the workload that has only this kind, and of its check. */
    public String workload() {
        return "neighbour-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The name of each workload with generated clients. */
    public static List<String> workloads() {
        return Stream.concat(Stream.of(ALL), Stream.of(values()).map(NeighbourKind::workload))
                .toList();
    }

    /** Empty if these are other workloads. */
    public static List<NeighbourKind> of(List<String> workloads) {
        return Stream.of(values())
                .filter(kind -> workloads.contains(ALL) || workloads.contains(kind.workload()))
                .toList();
    }
}
