package dev.binnacle.etcd.rpc;

import dev.binnacle.statemachine.request.RequestWaits;
import io.grpc.Status;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What is measured and logged of one method.
 *
 * @param handledByCode indexed by the ordinal of the status code
 */
record MethodMetrics(
        CounterDataPoint started,
        CounterDataPoint received,
        CounterDataPoint sent,
        List<LongAdder> handledByCode,
        @Nullable DistributionDataPoint handlingSeconds,
        SlowCalls slowCalls,
        RefusalLog refusals) {
    private static final double NS_PER_SECOND = 1e9;

    /** Which calls are logged as slow, and what the member has waited for during a call that ends now. */
    record SlowCalls(long durationNsMin, LongFunction<RequestWaits> waits) {}

    void recordHandled(Status.Code code, long durationNs) {
        handledByCode.get(code.ordinal()).increment();
        if (handlingSeconds != null) {
            handlingSeconds.observe(durationNs / NS_PER_SECOND);
        }
    }
}
