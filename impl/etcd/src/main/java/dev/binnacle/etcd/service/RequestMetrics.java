package dev.binnacle.etcd.service;

import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Histogram;
import java.util.function.Supplier;

/** How long reads and replicated commands take. */
public final class RequestMetrics {
    private static final String RANGE = "Range";
    private static final String READ_ONLY_TXN = "ReadonlyTxn";

    private final Histogram requests;
    private final Histogram ranges;
    private final DistributionDataPoint successfulRanges;
    private final DistributionDataPoint successfulRangeRequests;
    private final CommandTimer commands;

    public RequestMetrics(MetricFactory factory) {
        requests = factory.histogram(
                "etcd_server_request_duration_seconds",
                "Time from the request to its result, with replication.",
                0.001,
                14,
                "type",
                "success");
        ranges = factory.histogram(
                "etcd_server_range_duration_seconds", "Time to read a range of the store.", 0.0001, 20, "success");
        successfulRanges = ranges.labelValues("true");
        successfulRangeRequests = requests.labelValues(RANGE, "true");
        commands = new CommandTimer(requests::labelValues);
    }

    void recordCommand(Class<? extends Command> type, boolean isSuccessful, long startNs) {
        commands.record(type, isSuccessful, System.nanoTime() - startNs);
    }

    /** Reads a range and measures that. */
    public StoreResponse range(long requestStartNs, Supplier<StoreResponse> read) {
        long startNs = System.nanoTime();
        StoreResponse response = read.get();
        boolean isRefused = response.result() instanceof Result.Refused;
        (isRefused ? ranges.labelValues("false") : successfulRanges).observe(MetricFactory.secondsSince(startNs));
        (isRefused ? requests.labelValues(RANGE, "false") : successfulRangeRequests)
                .observe(MetricFactory.secondsSince(requestStartNs));
        return response;
    }

    /** Executes a transaction that only reads and measures that. */
    public StoreResponse readOnlyTxn(long requestStartNs, Supplier<StoreResponse> read) {
        StoreResponse response = read.get();
        requests.labelValues(READ_ONLY_TXN, success(response)).observe(MetricFactory.secondsSince(requestStartNs));
        return response;
    }

    private static String success(StoreResponse response) {
        return Boolean.toString(!(response.result() instanceof Result.Refused));
    }
}
