package dev.binnacle.faults.store;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What clients may ask of a store, and what is judged of its responses.
 *
 * @param isKubernetes whether the store supports only the requests of Kubernetes' API server
 * @param hasResumableHeaders whether a client may resume a watch after the revision of any header, which etcd does not
 *     promise
 */
public record StoreApi(boolean isKubernetes, Set<Deviation> accepted, boolean hasResumableHeaders) {
    public static final StoreApi ETCD = new StoreApi(false, Set.of());
    public static final StoreApi BINNACLE = new StoreApi(false, Set.of(), true);

    public StoreApi {
        accepted = Set.copyOf(accepted);
    }

    public StoreApi(boolean isKubernetes, Set<Deviation> accepted) {
        this(isKubernetes, accepted, false);
    }

    /** The start of the range that contains the keys of all workloads. */
    public String firstKey() {
        return isKubernetes ? "/registry/" : "\0";
    }

    /** The end of that range. */
    public String endKey() {
        return isKubernetes ? "/registry0" : "\0";
    }

    /** @param revision 0 for the latest */
    public EtcdRequest.Range readAll(long revision) {
        return new EtcdRequest.Range(firstKey(), endKey(), revision, 0, false);
    }

    /** What every report must list beside its verdict. */
    public List<String> notJudged() {
        List<String> parts = new ArrayList<>();
        accepted.stream().sorted().map(Deviation::describe).forEach(parts::add);
        if (isKubernetes) {
            parts.add("requests other than Kubernetes' reads, writes and watches of objects");
        }
        return parts;
    }

    /** Returns the response without the fields of the accepted deviations. */
    public EtcdResponse judged(EtcdRequest request, EtcdResponse response) {
        if (accepted.isEmpty() || !response.error().isEmpty()) {
            return response;
        }
        boolean isRead = request instanceof EtcdRequest.Range
                || (request instanceof EtcdRequest.Txn txn
                        && (response.succeeded() ? txn.success() : txn.failure())
                                .stream().allMatch(EtcdRequest.Get.class::isInstance));
        return new EtcdResponse(
                isRead ? unless(Deviation.READ_REVISION, response.revision()) : response.revision(),
                response.succeeded(),
                response.results().stream().map(this::judgedResult).toList(),
                "");
    }

    /**
     * Returns the watch without the fields of the accepted deviations. A header that promises more than its events is
     * followed by a progress notification, which says the same to the checker.
     */
    public Watch judged(Watch watch) {
        if (accepted.isEmpty() && !hasResumableHeaders) {
            return watch;
        }
        List<Watch.Response> responses = new ArrayList<>();
        // Until its first event, a watch of new events may be at any revision.
        long reached = watch.start() == 0 ? Long.MAX_VALUE : 0;
        for (Watch.Response each : watch.responses()) {
            if (each.isProgress() && each.revision() < reached && accepted.contains(Deviation.LATE_PROGRESS)) {
                continue;
            }
            List<Watch.Event> events =
                    each.events().stream().map(this::judgedEvent).toList();
            responses.add(new Watch.Response(each.revision(), events, each.isProgress(), each.compacted()));
            reached = events.isEmpty()
                    ? each.revision()
                    : events.getLast().keyValue().mod();
            if (hasResumableHeaders && reached < each.revision()) {
                responses.add(new Watch.Response(each.revision(), List.of(), true, 0));
            }
        }
        return new Watch(
                watch.key(),
                watch.end(),
                watch.start(),
                watch.wantsPrevious() && !accepted.contains(Deviation.PREV_VALUE),
                responses);
    }

    private EtcdResponse.Result judgedResult(EtcdResponse.Result result) {
        return new EtcdResponse.Result(
                result.keyValues().stream().map(this::judgedKey).toList(),
                unless(Deviation.COUNT, result.count()),
                result.deleted(),
                judgedPrevious(result.previous()),
                result.more());
    }

    private Watch.Event judgedEvent(Watch.Event event) {
        return new Watch.Event(
                event.isPut(),
                judgedKey(event.keyValue()),
                accepted.contains(Deviation.CREATE) ? null : event.isCreate(),
                accepted.contains(Deviation.PREV_VALUE) ? null : judgedPrevious(event.previous()));
    }

    public KeyValue judgedKey(KeyValue key) {
        return new KeyValue(
                key.key(),
                key.value(),
                unless(Deviation.CREATE, key.create()),
                key.mod(),
                unless(Deviation.VERSION, key.version()),
                unless(Deviation.LEASE, key.lease()));
    }

    private @Nullable KeyValue judgedPrevious(@Nullable KeyValue key) {
        return key == null
                ? null
                : judgedKey(new KeyValue(
                        key.key(),
                        key.value(),
                        unless(Deviation.PREV_CREATE, key.create()),
                        key.mod(),
                        key.version(),
                        key.lease()));
    }

    private long unless(Deviation deviation, long value) {
        return accepted.contains(deviation) ? KeyValue.UNSEEN : value;
    }
}
