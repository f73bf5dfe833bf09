package dev.binnacle.faults.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.harness.nemesis.RunClock;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The latest changes of keys that members have confirmed to clients. Watches must report them. Thread-safe. */
final class ConfirmedChanges {
    /** Older changes are forgotten, which only lets the checks demand less. */
    private static final int CHANGES_MAX = 50_000;

    /** @param value that was put; null for a deletion */
    record ConfirmedChange(String key, @Nullable String value, long revision, long callNs, long returnNs) {
        /** Compares values too, because some stores return another revision for a put than its event has. */
        boolean isReportedBy(Watch.Event event) {
            KeyValue changed = event.keyValue();
            return changed.key().equals(key)
                    && (changed.mod() == revision || changed.value().equals(value));
        }

        @Override
        public String toString() {
            return "the " + (value == null ? "deletion" : "put") + " of " + key + " (revision " + revision
                    + ", confirmed at " + RunClock.seconds(returnNs) + ")";
        }
    }

    private final Deque<ConfirmedChange> changes = new ArrayDeque<>();

    synchronized void add(HistoryRecorder.RecordedCall call, EtcdRequest request, CallResult result) {
        EtcdResponse response = result.response();
        if (!(request instanceof EtcdRequest.Txn txn) || response == null || !result.isOk()) {
            return;
        }
        List<EtcdRequest.Step> steps = response.succeeded() ? txn.success() : txn.failure();
        for (int index = 0; index < Math.min(steps.size(), response.results().size()); index++) {
            switch (steps.get(index)) {
                case EtcdRequest.Put put ->
                    changes.add(new ConfirmedChange(
                            put.key(), put.value(), response.revision(), call.callNs(), call.returnNs()));
                case EtcdRequest.Delete delete -> {
                    for (String key : deletedKeys(delete, response.results().get(index))) {
                        changes.add(
                                new ConfirmedChange(key, null, response.revision(), call.callNs(), call.returnNs()));
                    }
                }
                case EtcdRequest.Get _ -> {}
            }
        }
        while (changes.size() > CHANGES_MAX) {
            changes.remove();
        }
    }

    private static List<String> deletedKeys(EtcdRequest.Delete delete, EtcdResponse.Result result) {
        return delete.end().equals(EtcdRequest.SINGLE) && result.deleted() > 0
                ? List.of(delete.key())
                : result.keyValues().stream().map(KeyValue::key).toList();
    }

    /**
     * Returns the changes that a watch must report, by revision: those from its start revision on, or else those whose
     * request was sent after the member had confirmed the watch.
     */
    synchronized List<ConfirmedChange> dueTo(Watch watch, long createdNs) {
        return changes.stream()
                .filter(change -> watch.start() > 0 ? change.revision() >= watch.start() : change.callNs() > createdNs)
                .filter(change -> watch.covers(change.key()))
                .sorted(Comparator.comparingLong(ConfirmedChange::revision))
                .toList();
    }
}
