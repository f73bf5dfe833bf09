package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdState;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the events of all watches with the changes of each revision of the replay: watches are reliable and
 * resumable, and their events have the right values, previous values and creation flags.
 */
final class WatchChecker {
    /** Watches are listed by blocks of revisions, so that each revision looks at few of them. */
    private static final int BLOCK_REVISIONS = 256;

    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final GapEvidence evidence;
    private final Map<Long, List<WatchDeliveries>> byBlock = new HashMap<>();

    /** By revision: the first call of a compaction to it that may have succeeded. */
    private final NavigableMap<Long, Long> compactionCallsNs = new TreeMap<>();

    WatchChecker(EtcdOperations operations, RevisionClaims claims, GapEvidence evidence) {
        this.operations = operations;
        this.claims = claims;
        this.evidence = evidence;
    }

    /** Reads all watches. Returns the first violation that needs no replay. */
    Optional<EtcdFinding> collect() {

        for (int operation : operations.others()) {
            if (operations.request(operation) instanceof EtcdRequest.Compact compact
                    && operations.error(operation).isEmpty()) {
                compactionCallsNs.merge(compact.at(), operations.callNs(operation), Math::min);
            }
        }
        for (int operation : operations.others()) {
            Watch watch = operations.watch(operation);
            if (watch != null) {
                WatchDeliveries deliveries = new WatchDeliveries(operations, operation, watch);
                Optional<EtcdFinding> finding = deliveries.collect(compactionCallsNs.keySet());
                if (finding.isPresent()) {
                    return finding;
                }
                long firstBlock = Math.max(claims.first(), deliveries.firstDue()) / BLOCK_REVISIONS;
                long lastBlock = Math.min(claims.last(), deliveries.lastDue()) / BLOCK_REVISIONS;
                for (long block = firstBlock; block <= lastBlock; block++) {
                    byBlock.computeIfAbsent(block, each -> new ArrayList<>()).add(deliveries);
                }
            }
        }
        return Optional.empty();
    }

    /** Checks the events of a revision against its changes. */
    Optional<Contradiction> check(long revision, List<EtcdState.KeyChange> changes) {
        if (byBlock.isEmpty()) {
            return Optional.empty();
        }
        for (WatchDeliveries watch : byBlock.getOrDefault(revision / BLOCK_REVISIONS, List.of())) {
            boolean isDue = watch.firstDue() <= revision && revision <= watch.lastDue();
            Optional<Contradiction> contradiction = isDue ? check(watch, revision, changes) : Optional.empty();
            if (contradiction.isPresent()) {
                return contradiction;
            }
        }
        return Optional.empty();
    }

    private Optional<Contradiction> check(WatchDeliveries watch, long revision, List<EtcdState.KeyChange> changes) {
        int matched = 0;
        for (EtcdState.KeyChange change : changes) {
            Watch.Event event = watch.eventAt(revision, change.key());
            Optional<Contradiction> contradiction = Optional.empty();
            if (event != null) {
                matched++;
                contradiction = compare(watch, event, change);
            } else if (watch.watch.covers(change.key())) {
                boolean isKnown = evidence.lastKnownChange(change.key(), revision) == revision;
                contradiction = watch.missing(revision, change.key()).map(each -> Contradiction.of(each, isKnown));
            }
            if (contradiction.isPresent()) {
                return contradiction;
            }
        }
        for (Watch.Event event :
                matched < watch.eventsAt(revision).size() ? watch.eventsAt(revision) : List.<Watch.Event>of()) {
            String key = event.keyValue().key();
            if (changes.stream().noneMatch(change -> change.key().equals(key))) {
                return watch.violation(
                                "RELIABLE", subject(event) + " was delivered, but that revision did not change the key")
                        .map(each -> Contradiction.of(each, contradictsWriter(event)));
            }
        }
        return Optional.empty();
    }

    private Optional<Contradiction> compare(WatchDeliveries watch, Watch.Event event, EtcdState.KeyChange change) {
        KeyValue after = change.after();
        KeyValue before = change.before();
        KeyValue previous = event.previous();
        if (event.isPut() ? after == null || !after.matchesObserved(event.keyValue()) : after != null) {
            return watch.violation(
                            "RELIABLE",
                            subject(event) + (event.isPut() ? " has " + event.keyValue() : " is a deletion")
                                    + ", but the key " + (after == null ? "was deleted" : "became " + after))
                    .map(each -> event.isPut() ? each.naming(FieldDifference.of("kv", after, event.keyValue())) : each)
                    .map(each -> Contradiction.of(each, contradictsWriter(event)));
        }
        if (event.isCreate() != null && event.isPut() && event.isCreate() != (before == null)) {
            long version = event.keyValue().version();
            return watch.violation(
                            "IS_CREATE",
                            subject(event)
                                    + (before == null
                                            ? " is not marked as a creation, but the key was absent"
                                            : " is marked as a creation, but the key was " + before))
                    .map(each -> Contradiction.of(each, version != KeyValue.UNSEEN));
        }
        if (previous != null && (before == null || !before.matchesObserved(previous))) {
            boolean isOutdated = previous.mod() != KeyValue.UNSEEN
                    && evidence.lastKnownChange(change.key(), event.keyValue().mod() - 1) > previous.mod();
            return watch.violation(
                            "PREV_KV",
                            subject(event) + " has the previous value " + previous + ", but the key was "
                                    + (before == null ? "absent" : before))
                    .map(each -> each.naming(FieldDifference.of("prev_kv", before, previous)))
                    .map(each -> Contradiction.of(each, isOutdated));
        }
        if (previous == null
                && before != null
                && watch.watch.wantsPrevious()
                && !mayBeCompacted(watch, event.keyValue().mod())) {
            return watch.violation(
                            "PREV_KV",
                            subject(event) + " lacks the requested previous value " + before
                                    + ", which was not compacted")
                    .map(each -> each.naming(FieldDifference.of("prev_kv", before, null)))
                    .map(each -> Contradiction.of(
                            each, !event.isPut() || event.keyValue().version() > 1));
        }
        return Optional.empty();
    }

    /**
     * etcd reads the previous value when it sends an event, and leaves it out after a compaction to the event's
     * revision. If the watch returned before the write of its last revision was called, its return marks its creation,
     * not its end.
     */
    private boolean mayBeCompacted(WatchDeliveries watch, long revision) {
        long returnNs = operations.returnNs(watch.operation);
        int lastWriter = claims.claimedWriter(Math.min(claims.last(), watch.lastDue()));
        boolean isOpen = lastWriter != RevisionClaims.NONE && operations.callNs(lastWriter) > returnNs;
        return compactionCallsNs.tailMap(revision, true).values().stream()
                .anyMatch(callNs -> isOpen || callNs <= returnNs);
    }

    private static String subject(Watch.Event event) {
        return "the event of key " + event.keyValue().key() + " at revision "
                + event.keyValue().mod();
    }

    /** Whether a response claims the revision of the event, and none of its steps can cause such an event. */
    private boolean contradictsWriter(Watch.Event event) {
        KeyValue shown = event.keyValue();
        int writer = claims.claimedWriter(shown.mod());
        return writer != RevisionClaims.NONE
                && operations.stepsTaken(writer).stream()
                        .noneMatch(step -> event.isPut()
                                ? step instanceof EtcdRequest.Put put
                                        && put.key().equals(shown.key())
                                        && (put.keepsValue() || put.value().equals(shown.value()))
                                : step instanceof EtcdRequest.Delete);
    }
}
