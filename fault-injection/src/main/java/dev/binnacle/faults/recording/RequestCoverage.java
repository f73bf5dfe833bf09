package dev.binnacle.faults.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.CallResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts which kinds of requests have ever succeeded, so that a run without evidence cannot pass. Thread-safe. */
public final class RequestCoverage {
    /** A fault alone explains this many failures of a rare request. */
    private static final int OUTAGES_EXCUSED_MAX = 4;

    private static final int DISTINCT_ERRORS_MAX = 100;
    private static final List<String> OUTAGE_CODES = List.of("UNAVAILABLE", "DEADLINE_EXCEEDED", "CANCELLED");

    /** The outcomes of some requests. */
    private static final class Attempts {
        private final Map<String, Long> countsByError = new TreeMap<>();
        private long successCount;
        private long failureCount;

        void add(boolean isSuccess, String error) {
            if (isSuccess) {
                successCount++;
                return;
            }
            failureCount++;
            if (!error.isEmpty() && (countsByError.size() < DISTINCT_ERRORS_MAX || countsByError.containsKey(error))) {
                countsByError.merge(error, 1L, Long::sum);
            }
        }

        boolean hasAlwaysFailed() {
            return successCount == 0
                    && (failureCount > OUTAGES_EXCUSED_MAX
                            || !countsByError.keySet().stream().allMatch(RequestCoverage::isOutage));
        }

        String describe() {
            return " in " + failureCount + " attempts."
                    + countsByError.entrySet().stream()
                            .max(Map.Entry.comparingByValue())
                            .map(error -> " The most frequent error was: " + error.getKey())
                            .orElse("");
        }
    }

    private final Set<String> workloads;
    private final Map<String, Attempts> requestsByWorkload = new TreeMap<>();
    private final Map<String, Attempts> writesByWorkload = new TreeMap<>();
    private final Map<String, Attempts> requestsByKind = new TreeMap<>();
    private long eventCount;

    /** @param workloads those of the scenario; the requests of faults and of the campaign itself do not count */
    public RequestCoverage(List<String> workloads) {
        this.workloads = Set.copyOf(workloads);
        workloads.forEach(name -> attempts(requestsByWorkload, name));
    }

    /** Whether an error says that the member was not reached in time, and not that it refused the request. */
    public static boolean isOutage(String error) {
        return OUTAGE_CODES.stream().anyMatch(error::startsWith);
    }

    synchronized void add(String workload, EtcdRequest request, CallResult result) {
        if (!workloads.contains(workload)) {
            return;
        }
        attempts(requestsByWorkload, workload).add(result.isOk(), result.error());
        attempts(requestsByKind, kindOf(request)).add(result.isOk(), result.error());
        if (request instanceof EtcdRequest.Txn txn && (hasPut(txn.success()) || hasPut(txn.failure()))) {
            EtcdResponse response = result.response();
            boolean hasWritten =
                    result.isOk() && response != null && hasPut(response.succeeded() ? txn.success() : txn.failure());
            attempts(writesByWorkload, workload).add(hasWritten, result.error());
        }
    }

    synchronized void add(String workload, Watch watch) {
        watch.responses().forEach(response -> eventCount += response.events().size());
        if (workloads.contains(workload)) {
            attempts(requestsByWorkload, workload).add(true, "");
        }
    }

    private static Attempts attempts(Map<String, Attempts> byName, String name) {
        return byName.computeIfAbsent(name, _ -> new Attempts());
    }

    private static boolean hasPut(List<EtcdRequest.Step> steps) {
        return steps.stream().anyMatch(EtcdRequest.Put.class::isInstance);
    }

    private static String kindOf(EtcdRequest request) {
        return switch (request) {
            case EtcdRequest.Range range ->
                (range.isSerializable() ? "serializable " : "")
                        + (range.end().isEmpty() ? "read of a key" : "read of a range")
                        + (range.at() > 0 ? " at a revision" : "");
            case EtcdRequest.Txn txn -> {
                boolean isPlain = txn.compares().isEmpty()
                        && txn.failure().isEmpty()
                        && txn.success().size() == 1;
                yield txn.success().stream()
                                .findFirst()
                                .map(RequestCoverage::kindOfStep)
                                .orElse("comparison")
                        + (isPlain
                                ? ""
                                : txn.failure().isEmpty() ? " in a transaction with one branch" : " in a transaction");
            }
            case EtcdRequest.Compact _ -> "compaction";
            case EtcdRequest.Grant _ -> "grant of a lease";
            case EtcdRequest.Revoke _ -> "revocation of a lease";
        };
    }

    private static String kindOfStep(EtcdRequest.Step step) {
        return switch (step) {
            case EtcdRequest.Put put -> put.lease() == 0 ? "put" : "put with a lease";
            case EtcdRequest.Delete delete -> delete.end().isEmpty() ? "deletion of a key" : "deletion of a range";
            case EtcdRequest.Get _ -> "read";
        };
    }

    /** The number of confirmed requests of the workloads that stored a value. */
    public synchronized long writeCount() {
        return writesByWorkload.values().stream()
                .mapToLong(writes -> writes.successCount)
                .sum();
    }

    /** Whether a workload has had a successful request of the same kind as this one. */
    public synchronized boolean hasSucceeded(EtcdRequest example) {
        Attempts requests = requestsByKind.get(kindOf(example));
        return requests != null && requests.successCount > 0;
    }

    /**
     * Whether the workloads have sent requests of the same kind as this one, and the store has not just refused them.
     */
    public synchronized boolean isInUse(EtcdRequest example) {
        Attempts requests = requestsByKind.get(kindOf(example));
        return requests != null
                && (requests.successCount > 0
                        || requests.countsByError.keySet().stream().allMatch(RequestCoverage::isOutage));
    }

    /** The number of events that all watches have received. */
    public synchronized long eventCount() {
        return eventCount;
    }

    /** Describes each workload and each kind of request about which the run proves nothing. */
    public synchronized List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        writesByWorkload.forEach((name, writes) -> {
            if (writes.hasAlwaysFailed()) {
                gaps.add("No write of the workload " + name + " succeeded" + writes.describe());
            }
        });
        requestsByKind.forEach((kind, requests) -> {
            if (requests.hasAlwaysFailed()) {
                gaps.add("No " + kind + " succeeded" + requests.describe());
            }
        });
        requestsByWorkload.forEach((name, requests) -> {
            if (requests.successCount == 0) {
                gaps.add("No request of the workload " + name + " succeeded" + requests.describe());
            }
        });
        if (gaps.isEmpty() && writeCount() == 0) {
            gaps.add("No workload wrote a value; the scenario needs one that does, such as kubernetes.");
        }
        return gaps;
    }
}
