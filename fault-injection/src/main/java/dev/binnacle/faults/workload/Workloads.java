package dev.binnacle.faults.workload;

import dev.binnacle.faults.neighbour.NeighbourKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** All workloads by name. */
public final class Workloads {
    private static final Map<String, Supplier<Workload>> BY_NAME = new LinkedHashMap<>();

    static {
        BY_NAME.put("register", RegisterWorkload::new);
        BY_NAME.put("cas", CompareAndSetWorkload::new);
        BY_NAME.put("set", SetWorkload::new);
        BY_NAME.put("append", ListAppendWorkload::new);
        BY_NAME.put("txn", TransactionWorkload::new);
        BY_NAME.put("bank", BankWorkload::new);
        BY_NAME.put("watch", () -> new WatchWorkload(false));
        BY_NAME.put("watch-progress", () -> new WatchWorkload(true));
        BY_NAME.put("lease", LeaseWorkload::new);
        BY_NAME.put("lock", () -> new LockWorkload(true));
        BY_NAME.put("compaction", CompactionWorkload::new);
        BY_NAME.put("kubernetes", KubernetesWorkload::new);
        BY_NAME.put("serializable", () -> new StaleReadWorkload(false));
        BY_NAME.put("large", LargeValueWorkload::new);
        BY_NAME.put("lock-unfenced", () -> new LockWorkload(false));
        BY_NAME.put("serializable-as-linearizable", () -> new StaleReadWorkload(true));
        BY_NAME.put("future-range", FutureRevisionWorkload::new);
        BY_NAME.put("tombstone", TombstoneWorkload::new);
        BY_NAME.put("watch-long", LongWatchWorkload::new);
        BY_NAME.put("watch-future", FutureWatchWorkload::new);
        BY_NAME.put("watch-slow", SlowWatchWorkload::new);
        BY_NAME.put("txn-long", LongTransactionWorkload::new);
        BY_NAME.put("auth", AuthWorkload::new);
        BY_NAME.put("revocation", () -> new RevocationWorkload(true));
        BY_NAME.put("auth-changes", () -> new RevocationWorkload(false));
    }

    /** Workloads that every correct store passes, in the order of the help text. */
    public static final List<String> STANDARD = List.of(
            "register",
            "cas",
            "set",
            "append",
            "txn",
            "bank",
            "watch",
            "watch-progress",
            "lease",
            "lock",
            "compaction",
            "kubernetes",
            "serializable");

    /** Workloads that every correct store passes, but that need a low rate. */
    public static final List<String> LOW_RATE = List.of("large", "txn-long");

    /** Further workloads that every correct store passes. They run only if a scenario names them. */
    public static final List<String> ON_REQUEST = List.of(
            "watch-long",
            "watch-future",
            "watch-slow",
            "future-range",
            "tombstone",
            "auth",
            "revocation",
            "auth-changes");

    /** Workloads of clients with wrong assumptions, which no store passes. */
    public static final List<String> KNOWN_ISSUES = List.of("lock-unfenced", "serializable-as-linearizable");

    /** Workloads that need only the requests of Kubernetes' API server. */
    public static final List<String> OF_KUBERNETES =
            List.of("kubernetes", "watch", "watch-progress", "watch-long", "watch-future");

    private Workloads() {}

    /** @throws IllegalArgumentException if the name is unknown */
    public static Workload of(String name) {
        Supplier<Workload> constructor = BY_NAME.get(name);
        if (constructor == null) {
            throw new IllegalArgumentException("unknown workload '" + name + "'; known workloads: "
                    + String.join(", ", BY_NAME.keySet()) + ", " + String.join(", ", NeighbourKind.workloads()));
        }
        return constructor.get();
    }
}
