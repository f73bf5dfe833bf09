package dev.binnacle.checker.etcd;

import dev.binnacle.history.History;
import dev.binnacle.history.Shape;
import dev.binnacle.history.SkippedInput;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The numbers of responses and events that a check of a history judges.
 *
 * @param reads ranges, and transactions whose branch has no put and no delete
 * @param refusals errors that depend on the state
 * @param otherRequests grants, revocations and compactions
 * @param beforeStart responses and events that are not judged, because they precede the {@link InitialState}
 */
public record EtcdCounts(long reads, long writes, long refusals, long otherRequests, long events, long beforeStart) {
    private enum Kind {
        READ,
        WRITE,
        REFUSAL,
        OTHER,
        EVENT,
        BEFORE_START
    }

    public static EtcdCounts of(History history) {
        InitialState initial = InitialState.of(history);
        Map<Kind, long[]> counts = new EnumMap<>(Kind.class);
        Function<Kind, long[]> counter = kind -> counts.computeIfAbsent(kind, each -> new long[1]);
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            if (shape.argument() instanceof Watch watch) {
                watch.responses().stream()
                        .flatMap(response -> response.events().stream())
                        .forEach(event -> counter.apply(
                                        event.keyValue().mod() >= initial.firstKnownChange()
                                                        || event.keyValue().mod() < 1
                                                ? Kind.EVENT
                                                : Kind.BEFORE_START)[0]++);
            } else if (shape.argument() instanceof EtcdRequest request
                    && shape.result() instanceof EtcdResponse response
                    && response.isJudged()) {
                counter.apply(initial.hides(request, response) ? Kind.BEFORE_START : kind(request, response))[0]++;
            }
        }
        return new EtcdCounts(
                counter.apply(Kind.READ)[0],
                counter.apply(Kind.WRITE)[0],
                counter.apply(Kind.REFUSAL)[0],
                counter.apply(Kind.OTHER)[0],
                counter.apply(Kind.EVENT)[0],
                counter.apply(Kind.BEFORE_START)[0]);
    }

    private static Kind kind(EtcdRequest request, EtcdResponse response) {
        if (!response.error().isEmpty()) {
            return Kind.REFUSAL;
        }
        if (request instanceof EtcdRequest.Txn txn) {
            for (EtcdRequest.Step step : response.succeeded() ? txn.success() : txn.failure()) {
                if (!(step instanceof EtcdRequest.Get)) {
                    return Kind.WRITE;
                }
            }
            return Kind.READ;
        }
        return request instanceof EtcdRequest.Range ? Kind.READ : Kind.OTHER;
    }

    /** Returns the number of judged responses and events. */
    public long total() {
        return reads + writes + refusals + otherRequests + events;
    }

    @Override
    public String toString() {
        return SkippedInput.count(reads, "read") + ", " + SkippedInput.count(writes, "write") + ", "
                + SkippedInput.count(refusals, "refusal") + ", " + SkippedInput.count(otherRequests, "other request")
                + " and " + SkippedInput.count(events, "watch event");
    }
}
