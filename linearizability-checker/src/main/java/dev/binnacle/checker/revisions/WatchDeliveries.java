package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The events that one watch received, and the revisions for which it must have received all. Checks the guarantees
 * that the responses alone decide: events are ordered, unique, atomic, filtered and bookmarkable. A late event is not
 * a violation.
 */
final class WatchDeliveries {
    private final EtcdOperations operations;
    final int operation;
    final Watch watch;
    private final Map<Long, Map<String, Watch.Event>> byRevision = new HashMap<>();
    private long firstDue; // 0 until the first response of a watch without a start revision
    private long firstEvent = Long.MAX_VALUE;
    private long lastEvent;
    private long bookmark; // of the latest progress notification

    WatchDeliveries(EtcdOperations operations, int operation, Watch watch) {
        this.operations = operations;
        this.operation = operation;
        this.watch = watch;
        this.firstDue = watch.start();
    }

    /**
     * Reads the responses. Returns the first violation.
     *
     * @param compactions the revisions of all compactions that may have happened
     */
    Optional<EtcdFinding> collect(Set<Long> compactions) {
        for (Watch.Response response : watch.responses()) {
            long before = lastEvent;
            for (Watch.Event event : response.events()) {
                Optional<EtcdFinding> finding = addEvent(event, before);
                if (finding.isPresent()) {
                    return finding;
                }
            }
            long compacted = response.compacted();
            boolean mayBeCompacted = compactions.contains(compacted)
                    || (compacted > 1 && compacted <= operations.initial().revision());
            if (compacted != 0 && (!mayBeCompacted || compacted <= watch.start())) {
                return violation(
                        "COMPACTED",
                        "a response ends the watch because of a compaction to revision " + compacted
                                + (mayBeCompacted
                                        ? ", which keeps the start revision"
                                        : ", but no such compaction can have succeeded"));
            }
            if (response.isProgress() && response.revision() < lastEvent) {
                return violation(
                        "BOOKMARKABLE",
                        "a progress notification has revision " + response.revision() + " after an event of revision "
                                + lastEvent);
            }
            if (response.isProgress()) {
                bookmark = Math.max(bookmark, response.revision());
                firstDue = firstDue > 0 ? firstDue : response.revision() + 1;
            }
        }
        return Optional.empty();
    }

    /** @param before the revision of the last event of the earlier responses */
    private Optional<EtcdFinding> addEvent(Watch.Event event, long before) {
        String key = event.keyValue().key();
        long revision = event.keyValue().mod();
        if (revision == KeyValue.UNSEEN) {
            return Optional.of(EtcdFinding.undecided(
                    "an event of " + operations.describe(operation) + " has no revision, which the check needs"));
        }
        if (revision < 1) {
            return violation("RELIABLE", "an event of key " + key + " has the impossible revision " + revision);
        }
        if (revision < lastEvent) {
            return violation("ORDERED", "an event of revision " + revision + " follows one of revision " + lastEvent);
        }
        if (revision <= bookmark) {
            return violation(
                    "BOOKMARKABLE",
                    "an event of revision " + revision + " follows the progress notification of revision " + bookmark);
        }
        if (eventAt(revision, key) != null) {
            return violation("UNIQUE", "the event of key " + key + " at revision " + revision + " was delivered twice");
        }
        if (revision == before) {
            return violation("ATOMIC", "the events of revision " + revision + " are in two responses");
        }
        if (!watch.covers(key)) {
            return violation("FILTER", "an event has key " + key + ", which is outside the watched range");
        }
        if (revision < watch.start()) {
            return violation("RESUMABLE", "an event of revision " + revision + " precedes the start revision");
        }
        byRevision.computeIfAbsent(revision, each -> new LinkedHashMap<>(2)).put(key, event);
        firstDue = firstDue > 0 ? firstDue : revision;
        firstEvent = Math.min(firstEvent, revision);
        lastEvent = revision;
        return Optional.empty();
    }

    /** Returns the first revision whose events must have arrived. It is after {@link #lastDue} if there is none. */
    long firstDue() {
        return Math.max(operations.initial().firstKnownChange(), firstDue);
    }

    long lastDue() {
        return Math.max(lastEvent, bookmark);
    }

    Collection<Watch.Event> eventsAt(long revision) {
        return byRevision.getOrDefault(revision, Map.of()).values();
    }

    Watch.@Nullable Event eventAt(long revision, String key) {
        return byRevision.getOrDefault(revision, Map.of()).get(key);
    }

    Optional<EtcdFinding> missing(long revision, String key) {
        return violation(
                revision < firstEvent ? "RESUMABLE" : "RELIABLE",
                "the event of key " + key + " at revision " + revision + " was not delivered");
    }

    Optional<EtcdFinding> violation(String guarantee, String sentence) {
        return Optional.of(EtcdFinding.violation(
                "WATCH_" + guarantee, "in " + operations.describe(operation) + ", " + sentence + ".", operation));
    }
}
