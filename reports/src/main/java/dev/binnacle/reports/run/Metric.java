package dev.binnacle.reports.run;

import java.util.Arrays;

/** The metrics of a bench with their names in the file format. */
public enum Metric {
    PER_SECOND("perSecond", "throughput", "/s", BetterWhen.HIGHER),
    P50_US("p50Us", "latency p50", "µs", BetterWhen.LOWER),
    P90_US("p90Us", "latency p90", "µs", BetterWhen.LOWER),
    P99_US("p99Us", "latency p99", "µs", BetterWhen.LOWER),
    P999_US("p999Us", "latency p99.9", "µs", BetterWhen.LOWER),
    MAX_US("maxUs", "latency max", "µs", BetterWhen.LOWER),
    CPU_US_PER_REQUEST("cpuUsPerRequest", "CPU per request", "µs", BetterWhen.LOWER),
    RSS_MIB("rssMiB", "memory (RSS)", "MiB", BetterWhen.LOWER),
    ANONYMOUS_MIB("anonymousMiB", "anonymous memory of a member", "MiB", BetterWhen.LOWER),
    DISK_BYTES_PER_PAYLOAD_BYTE("diskBytesPerPayloadByte", "disk bytes per payload byte", "", BetterWhen.LOWER),
    START_MS("startMs", "start", "ms", BetterWhen.LOWER),
    FAILOVER_MS("failoverMs", "failover", "ms", BetterWhen.LOWER),
    DURATION_MS("durationMs", "duration", "ms", BetterWhen.LOWER),
    CPU_MS("cpuMs", "CPU time", "ms", BetterWhen.LOWER),
    ADDED_ROUND_TRIP_US("addedRoundTripUs", "added to a round trip", "µs", BetterWhen.NOT_COMPARED),
    ADDED_SYNC_US("addedSyncUs", "added to a sync", "µs", BetterWhen.NOT_COMPARED),
    DISK_MIB("diskMiB", "files of all members", "MiB", BetterWhen.NOT_COMPARED),
    WARM_UP_MS("warmUpMs", "warm-up", "ms", BetterWhen.NOT_COMPARED),
    FIRST_PER_SECOND("firstPerSecond", "throughput before the warm-up", "/s", BetterWhen.NOT_COMPARED),
    MAJOR_FAULTS("majorFaults", "major page faults of all members", "", BetterWhen.NOT_COMPARED),
    ERRORS_PER_SECOND("errorsPerSecond", "errors", "/s", BetterWhen.NOT_COMPARED),
    CLIENT_CORES("clientCores", "cores used by the driver", "", BetterWhen.NOT_COMPARED),
    OTHER_CORES("otherCores", "cores used by other processes", "", BetterWhen.NOT_COMPARED);

    /** Which values are better. */
    public enum BetterWhen {
        HIGHER,
        LOWER,
        NOT_COMPARED
    }

    private final String fieldName;
    private final String label;
    private final String unit;
    private final BetterWhen betterWhen;

    Metric(String fieldName, String label, String unit, BetterWhen betterWhen) {
        this.fieldName = fieldName;
        this.label = label;
        this.unit = unit;
        this.betterWhen = betterWhen;
    }

    /** Finds a metric by its name in the file. */
    public static Metric named(String name) {
        return Arrays.stream(values())
                .filter(each -> each.fieldName.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "\"" + name + "\" is an unknown metric; expected one of " + Arrays.toString(values())));
    }

    /** The name in reports. */
    public String label() {
        return label;
    }

    /** The unit in reports; may be empty. */
    public String unit() {
        return unit;
    }

    public BetterWhen betterWhen() {
        return betterWhen;
    }

    /** The name in the file. */
    @Override
    public String toString() {
        return fieldName;
    }
}
