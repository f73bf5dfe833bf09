package dev.binnacle.etcd.rpc;

import dev.binnacle.statemachine.request.RequestWaits;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** What is measured of one method. {@code handledByCode} is indexed by the ordinal of the status code. */
final class MethodMetrics {
    private static final double NS_PER_SECOND = 1e9;

    private final CounterDataPoint started;
    private final CounterDataPoint received;
    private final CounterDataPoint sent;
    private final CounterDataPoint[] handledByCode;
    private final @Nullable DistributionDataPoint handlingSeconds;
    private final SlowCalls slowCalls;
    private final RefusalLog refusals = new RefusalLog();

    /** Which calls are logged as slow, and where their time went. */
    record SlowCalls(long durationNsMin, LongFunction<RequestWaits> waits) {}

    MethodMetrics(
            CounterDataPoint started,
            CounterDataPoint received,
            CounterDataPoint sent,
            CounterDataPoint[] handledByCode,
            @Nullable DistributionDataPoint handlingSeconds,
            SlowCalls slowCalls) {
        this.started = started;
        this.received = received;
        this.sent = sent;
        this.handledByCode = handledByCode.clone();
        this.handlingSeconds = handlingSeconds;
        this.slowCalls = slowCalls;
    }

    long overloadCount() {
        return refusals.overloadCount();
    }

    void countStarted() {
        started.inc();
    }

    void countReceived() {
        received.inc();
    }

    void countSent() {
        sent.inc();
    }

    void recordHandled(Status.Code code, long durationNs) {
        handledByCode[code.ordinal()].inc();
        if (handlingSeconds != null) {
            handlingSeconds.observe(durationNs / NS_PER_SECOND);
        }
    }

    /** Whether a call of this duration is logged. */
    boolean isSlow(long durationNs) {
        return durationNs > slowCalls.durationNsMin;
    }

    /** What the member has waited for during a call that ends now. */
    RequestWaits waitsDuring(long durationNs) {
        return slowCalls.waits.apply(durationNs);
    }

    /** Logs the end of a call if a limit of the member has refused it. */
    void logIfRefused(ServerCall<?, ?> call, Status status, long nowNs) {
        refusals.record(call, status, nowNs);
    }
}
