package dev.binnacle.testing.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.etcd.api.WatchCreateRequest.FilterType;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A watch that a member has accepted.
 *
 * @param firstRevision the first revision whose events it must get
 */
record ConfirmedWatch(Watch watch, long firstRevision, List<FilterType> filters) {
    private record Change(long revision, boolean isPut, String key, String value) {
        static Change of(long revision, EtcdRequest.Step step) {
            return step instanceof EtcdRequest.Put put
                    ? new Change(revision, true, put.key(), put.value())
                    : new Change(revision, false, ((EtcdRequest.Delete) step).key(), "");
        }

        static Change of(Watch.Event event) {
            KeyValue key = event.keyValue();
            return new Change(key.mod(), event.isPut(), key.key(), event.isPut() ? String.valueOf(key.value()) : "");
        }

        @Override
        public String toString() {
            return (isPut ? "the put of " + key + "=" + value : "the deletion of " + key) + " at revision " + revision;
        }
    }

    /** Whether the watch must get an event for this put or deletion. */
    boolean wants(EtcdRequest.Step step) {
        return step instanceof EtcdRequest.Put put
                ? !filters.contains(FilterType.NOPUT) && watch.covers(put.key())
                : !filters.contains(FilterType.NODELETE) && watch.covers(((EtcdRequest.Delete) step).key());
    }

    /** The revision of its last event or progress notification, up to which it must have all events; 0 if none. */
    long lastDue() {
        return watch.responses().stream()
                .flatMap(response -> response.isProgress()
                        ? Stream.of(response.revision())
                        : response.events().stream()
                                .map(event -> event.keyValue().mod()))
                .reduce(0L, Math::max);
    }

    /** Compares the events with the changes of the store, and describes the first difference. */
    Optional<String> findWrongEvent(NavigableMap<Long, List<EtcdRequest.Step>> changes) {
        List<Change> received = watch.responses().stream()
                .flatMap(response -> response.events().stream())
                .map(Change::of)
                .toList();
        List<Change> due = new ArrayList<>();
        // etcd may confirm a watch of new events with a revision after its first event.
        long first = watch.start() > 0 || received.isEmpty()
                ? firstRevision
                : Math.min(firstRevision, received.get(0).revision());
        changes.subMap(first, Math.max(first, lastDue() + 1))
                .forEach((revision, steps) ->
                        steps.stream().filter(this::wants).forEach(step -> due.add(Change.of(revision, step))));
        int index = 0;
        while (index < Math.min(received.size(), due.size())
                && received.get(index).equals(due.get(index))) {
            index++;
        }
        return received.equals(due)
                ? Optional.empty()
                : Optional.of("'" + watch + "' with the filters " + filters + " got " + text(received, index) + ", but "
                        + text(due, index) + " was due.");
    }

    private static String text(List<Change> changes, int index) {
        return index < changes.size() ? changes.get(index).toString() : "no event";
    }
}
