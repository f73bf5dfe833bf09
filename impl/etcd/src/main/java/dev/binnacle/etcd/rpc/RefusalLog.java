package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.TransportCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the calls of one method that the member refuses because of one of its limits, at most one in ten seconds for
 * each status code. A client's own mistakes, such as a missing key, are not logged. Thread-safe.
 */
final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long INTERVAL_NS = Duration.ofSeconds(10).toNanos();

    private record Logged(long atNs, long omittedCount) {}

    private final Map<Status.Code, Logged> logged = new EnumMap<>(Status.Code.class); // guarded by this

    private final LongAdder overloads = new LongAdder();

    /** The refusals that other requests have caused; not those of a request that is too large, or of a full store. */
    long overloadCount() {
        return overloads.sum();
    }

    void record(TransportCall<?, ?> call, Status status, long nowNs) {
        String remedy = status.isOk() ? "" : remedyFor(status);
        if (!remedy.isEmpty()) {
            if (isOverload(status) || status.equals(EtcdErrors.RESPONSE_MEMORY_FULL)) {
                overloads.increment();
            }
            write(call, status, remedy, nowNs);
        }
    }

    private static boolean isOverload(Status status) {
        return String.valueOf(status.getDescription())
                .startsWith(String.valueOf(EtcdErrors.TOO_MANY_REQUESTS.getDescription()));
    }

    /** Empty if no limit is the cause. */
    private static String remedyFor(Status status) {
        String text = String.valueOf(status.getDescription());
        if (isOverload(status)) {
            return "clients send more than the cluster completes; binnacle diagnose shows whether a disk or a link is"
                    + " slow";
        }
        if (text.equals(EtcdErrors.REQUEST_TOO_LARGE.getDescription()) || text.contains("message larger than max")) {
            return "use smaller values, or raise --max-request-bytes on all members";
        }
        if (text.equals(EtcdErrors.NO_SPACE.getDescription())) {
            return "delete keys and compact; binnacle diagnose names the limit";
        }
        return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                ? "the memory for clients is a part of the heap, which -Xmx in BINNACLE_JAVA_OPTS sets"
                : "";
    }

    private synchronized void write(TransportCall<?, ?> call, Status status, String remedy, long nowNs) {
        Logged last = logged.get(status.getCode());
        if (last != null && nowNs - last.atNs < INTERVAL_NS) {
            logged.put(status.getCode(), new Logged(last.atNs, last.omittedCount + 1));
            return;
        }
        logged.put(status.getCode(), new Logged(nowNs, 0));
        LOG.atWarn()
                .addKeyValue("method", "/" + call.method().getFullMethodName())
                .addKeyValue("remote", call.origin().remote())
                .addKeyValue("refusals-not-logged", last == null ? 0 : last.omittedCount)
                .log("refused a request: {} ({})", status.getDescription(), remedy);
    }
}
