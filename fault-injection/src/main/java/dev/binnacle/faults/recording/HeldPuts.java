package dev.binnacle.faults.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.CallResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * For the deviation {@code put-revision}: keeps the lines of confirmed puts until the end of the run, and gives each
 * the revision of its event. A put without an event keeps its own, so that a lost write is still a violation.
 */
final class HeldPuts {
    private record WrittenValue(String key, String value) {}

    private record HeldLine(WrittenValue written, JsonObjectBuilder line) {}

    private final List<HeldLine> lines = new ArrayList<>();
    private final Map<WrittenValue, Set<Long>> eventRevisions = new HashMap<>();

    /** Returns whether the line is that of a confirmed put, and was kept. */
    synchronized boolean hold(EtcdRequest request, CallResult result, JsonObjectBuilder line) {
        EtcdResponse response = result.response();
        if (request instanceof EtcdRequest.Txn txn && result.isOk() && response != null) {
            for (EtcdRequest.Step step : response.succeeded() ? txn.success() : txn.failure()) {
                if (step instanceof EtcdRequest.Put put) {
                    lines.add(new HeldLine(new WrittenValue(put.key(), put.value()), line));
                    return true;
                }
            }
        }
        return false;
    }

    synchronized void observe(Watch watch) {
        watch.responses().stream()
                .flatMap(response -> response.events().stream())
                .filter(Watch.Event::isPut)
                .map(Watch.Event::keyValue)
                .forEach(key -> eventRevisions
                        .computeIfAbsent(new WrittenValue(key.key(), key.value()), _ -> new HashSet<>())
                        .add(key.mod()));
    }

    synchronized List<String> release() {
        List<String> released = new ArrayList<>();
        for (HeldLine held : lines) {
            Set<Long> revisions = eventRevisions.getOrDefault(held.written(), Set.of());
            if (revisions.size() == 1) {
                held.line().number("revision", revisions.iterator().next());
            }
            released.add(held.line().toString());
        }
        lines.clear();
        return released;
    }
}
