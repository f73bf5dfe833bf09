package dev.binnacle.checker.revisions;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdState.KeyChange;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks etcd's guarantees for watches against the replayed history: ordered, unique, atomic, reliable, resumable and
 * bookmarkable events, and correct filters, previous values and creations. A late event is not a violation.
 */
final class WatchChecker {
    private final EtcdOperations operations;
    private final int operation;
    private final Watch watch;
    private final List<List<KeyChange>> log; // by revision: its changes, from index 1
    private final int lastRevision;
    private final Set<String> delivered = new HashSet<>();
    private long lastEvent; // the revision of the last event
    private long bookmark; // all events up to this revision were delivered
    // The first revision whose events are due; 0 until the first event of a watch without a start revision.
    private long next;

    private WatchChecker(EtcdOperations operations, int operation, Watch watch, List<List<KeyChange>> log) {
        this.operations = operations;
        this.operation = operation;
        this.watch = watch;
        this.log = log;
        this.lastRevision = log.size();
        this.next = watch.start();
    }

    /** Returns the first violated guarantee of any watch. */
    static Optional<EtcdFinding> check(EtcdOperations operations, List<List<KeyChange>> log) {
        for (int operation = 0; operation < operations.size(); operation++) {
            Watch watch = operations.watch(operation);
            if (watch != null) {
                Optional<EtcdFinding> finding = new WatchChecker(operations, operation, watch, log).check();
                if (finding.isPresent()) {
                    return finding;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> check() {
        for (int index = 0; index < watch.responses().size(); index++) {
            Watch.Response response = watch.responses().get(index);
            Optional<EtcdFinding> finding =
                    response.isProgress() ? checkProgress(response) : checkEvents(response, index);
            if (finding.isPresent()) {
                return finding;
            }
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> checkProgress(Watch.Response response) {
        if (response.revision() < lastEvent) {
            return violation(
                    "BOOKMARKABLE",
                    "a progress notification has revision " + response.revision() + " after an event of revision "
                            + lastEvent);
        }
        Optional<EtcdFinding> missing = next > 0 ? checkDeliveredBefore(response.revision() + 1) : Optional.empty();
        bookmark = Math.max(bookmark, response.revision());
        next = Math.max(next, response.revision() + 1);
        return missing;
    }

    private Optional<EtcdFinding> checkEvents(Watch.Response response, int index) {
        for (Watch.Event event : response.events()) {
            Optional<EtcdFinding> finding = checkEvent(event);
            if (finding.isPresent()) {
                return finding;
            }
        }
        if (!response.events().isEmpty() && isContinued(index)) {
            return violation("ATOMIC", "the events of revision " + lastEvent + " are in two responses");
        }
        return lastEvent > 0 ? checkDeliveredBefore(lastEvent + 1) : Optional.empty();
    }

    /** Whether the next response has more events of the last revision that were not delivered before. */
    private boolean isContinued(int index) {
        if (index + 1 == watch.responses().size()) {
            return false;
        }
        List<Watch.Event> more = watch.responses().get(index + 1).events();
        return !more.isEmpty()
                && more.get(0).keyValue().mod() == lastEvent
                && !delivered.contains(lastEvent + " " + more.get(0).keyValue().key());
    }

    private Optional<EtcdFinding> checkEvent(Watch.Event event) {
        KeyValue keyValue = event.keyValue();
        if (keyValue.mod() < lastEvent) {
            return violation(
                    "ORDERED", "an event of revision " + keyValue.mod() + " follows one of revision " + lastEvent);
        }
        if (keyValue.mod() <= bookmark) {
            return violation(
                    "BOOKMARKABLE",
                    "an event of revision " + keyValue.mod() + " follows the progress notification of revision "
                            + bookmark);
        }
        if (!delivered.add(keyValue.mod() + " " + keyValue.key())) {
            return violation(
                    "UNIQUE",
                    "the event of key " + keyValue.key() + " at revision " + keyValue.mod() + " was delivered twice");
        }
        if (!watch.covers(keyValue.key())) {
            return violation("FILTER", "key " + keyValue.key() + " is outside the watched range");
        }
        if (watch.start() > 0 && keyValue.mod() < watch.start()) {
            return violation("RESUMABLE", "an event of revision " + keyValue.mod() + " precedes the start revision");
        }
        Optional<EtcdFinding> missing = next > 0 ? checkDeliveredBefore(keyValue.mod()) : Optional.empty();
        next = Math.max(next, keyValue.mod());
        lastEvent = keyValue.mod();
        return missing.isPresent() ? missing : checkAgainstLog(event);
    }

    /** Checks that all events before the revision were delivered. */
    private Optional<EtcdFinding> checkDeliveredBefore(long end) {
        for (long revision = next; revision < Math.min(end, lastRevision); revision++) {
            for (KeyChange change : log.get((int) revision)) {
                if (watch.covers(change.key()) && !delivered.contains(revision + " " + change.key())) {
                    String name = lastEvent == 0 ? "RESUMABLE" : "RELIABLE";
                    return violation(
                            name,
                            "the event of key " + change.key() + " at revision " + revision + " was not delivered");
                }
            }
        }
        next = Math.max(next, end);
        return Optional.empty();
    }

    private Optional<EtcdFinding> checkAgainstLog(Watch.Event event) {
        KeyValue keyValue = event.keyValue();
        if (keyValue.mod() < 1 || keyValue.mod() >= lastRevision) {
            return Optional.empty(); // no other response has this revision, so there is nothing to compare
        }
        for (KeyChange change : log.get((int) keyValue.mod())) {
            if (change.key().equals(keyValue.key())) {
                return checkAgainstLog(event, change);
            }
        }
        return violation(
                "RELIABLE",
                "an event of key " + keyValue.key() + " at revision " + keyValue.mod() + ", where it did not change");
    }

    private Optional<EtcdFinding> checkAgainstLog(Watch.Event event, KeyChange change) {
        @Nullable KeyValue after = change.after();
        boolean isRight = event.isPut() ? after != null && after.matchesObserved(event.keyValue()) : after == null;
        String where =
                "key " + change.key() + " at revision " + event.keyValue().mod();
        if (!isRight) {
            return violation(
                    "RELIABLE", "the event of " + where + " has " + event.keyValue() + ", but the key became " + after);
        }
        if (event.isCreate() != null && event.isPut() && event.isCreate() != (change.before() == null)) {
            return violation("IS_CREATE", "the event of " + where + " has the wrong creation flag");
        }
        @Nullable KeyValue previous = event.previous();
        if (watch.wantsPrevious()
                && previous != null
                && (change.before() == null || !change.before().matchesObserved(previous))) {
            return violation(
                    "PREV_KV",
                    "the event of " + where + " has the previous value " + previous + ", but the key was "
                            + (change.before() == null ? "absent" : change.before()));
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> violation(String guarantee, String sentence) {
        List<Integer> shown = new ArrayList<>(List.of(operation));
        String subject = "client " + operations.history().client(operation) + "'s " + watch;
        return Optional.of(new EtcdFinding(
                Verdict.VIOLATION,
                "WATCH_" + guarantee,
                List.of("WATCH_" + guarantee + ": " + subject + ": " + sentence + "."),
                shown));
    }
}
