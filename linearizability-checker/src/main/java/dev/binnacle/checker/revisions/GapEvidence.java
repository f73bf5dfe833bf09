package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Delete;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.EtcdState;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The information in responses about gaps, the revisions that no response claims, and about the number of puts of each
 * key. With both, nearly every gap has only one possible writer.
 */
final class GapEvidence {
    private final Map<Long, List<KeyValue>> observedAtGap = new HashMap<>();
    private final Map<Long, List<String>> deletedAtGap = new HashMap<>();
    private final Map<Long, String> putAtGap = new HashMap<>();
    private final Map<Long, Set<String>> allChangedKeysAtGap = new HashMap<>(); // from watches of all keys
    private final Map<String, Set<Long>> gapsOfValue = new HashMap<>(); // by key, zero character and value
    private final Map<String, KeyChanges> changesOfKey = new HashMap<>(); // by key
    private final String[] keyOfVersion; // by revision: the key whose version is known
    private final long[] versionAt; // by revision
    private final long[] createAt; // by revision
    private final String[] unchangedKey; // by revision: a key that changed there
    private final long[] unchangedUntil; // by revision: that key did not change again up to here
    private final AbsenceObservations absences = new AbsenceObservations();
    private final SortedRevisions rangeDeleteRevisions = new SortedRevisions();
    private final List<Delete> rangeDeletes = new ArrayList<>(); // deletes of several keys, at rangeDeleteRevisions
    private final RevisionClaims claims;
    private boolean hasUnknownDelete;

    private GapEvidence(RevisionClaims claims) {
        this.claims = claims;
        int revisions = claims.slot(claims.last()) + 2;
        keyOfVersion = new String[revisions];
        versionAt = new long[revisions];
        createAt = new long[revisions];
        unchangedKey = new String[revisions];
        unchangedUntil = new long[revisions];
        Arrays.fill(keyOfVersion, "");
        Arrays.fill(unchangedKey, "");
    }

    static GapEvidence collect(EtcdOperations operations, RevisionClaims claims) {
        GapEvidence evidence = new GapEvidence(claims);
        for (int operation = 0; operation < operations.size(); operation++) {
            if (operations.isInformative(operation)) {
                evidence.addResponse(operations, operation);
            }
        }
        for (int operation : operations.others()) {
            evidence.addWatch(operations.watch(operation));
            evidence.hasUnknownDelete |= operations.isUnknown(operation) && mayDelete(operations.request(operation));
        }
        evidence.hasUnknownDelete |= !operations.leasesOfPuts().isEmpty();
        evidence.collectChanges(operations);
        evidence.absences.sort();
        return evidence;
    }

    private void addResponse(EtcdOperations operations, int operation) {
        EtcdRequest request = operations.request(operation);
        EtcdResponse response = Objects.requireNonNull(operations.response(operation));
        // The response to a write shows the state before it.
        boolean isWrite = operations.kind(operation) == EtcdOperations.OperationKind.WRITE;
        long before = operations.stateRevision(operation) - (isWrite ? 1 : 0);
        boolean isSingle = request instanceof EtcdRequest.Range range
                && range.end().equals(EtcdRequest.SINGLE)
                && range.selection().equals(EtcdRequest.Selection.ALL);
        for (EtcdResponse.Result result : operations.resultsWithValues(operation)) {
            if (isSingle && result.keyValues().isEmpty() && request instanceof EtcdRequest.Range range) {
                absences.add(range.key(), before);
            }
            for (KeyValue observed : result.keyValues()) {
                addKeyValue(observed);
                addUnchangedInterval(observed.key(), observed.mod(), isWrite ? 0 : before);
            }
            KeyValue previous = result.previous();
            if (previous != null) {
                addKeyValue(previous);
                addUnchangedInterval(previous.key(), previous.mod(), before);
            }
        }
        if (request instanceof Txn txn) {
            addTransaction(txn, response.succeeded(), isWrite, before);
        }
    }

    private void addTransaction(Txn txn, boolean succeeded, boolean isWrite, long before) {
        for (Step step : succeeded ? txn.success() : txn.failure()) {
            if (!isWrite && step instanceof Delete delete && delete.end().equals(EtcdRequest.SINGLE)) {
                absences.add(delete.key(), before);
            }
        }
        for (EtcdRequest.Compare compare : succeeded ? txn.compares() : List.<EtcdRequest.Compare>of()) {
            if (compare.requiresMod() && compare.number() == 0) {
                absences.add(compare.key(), before);
            } else if (compare.requiresMod()) {
                addUnchangedInterval(compare.key(), compare.number(), before);
                addPut(compare.key(), compare.number());
            }
        }
    }

    /** A successful compare and a create revision show that the key was put at that revision, but not its value. */
    private void addPut(String key, long revision) {
        boolean isGap = claims.isNew(revision) && claims.writer(revision) == RevisionClaims.NONE;
        if (isGap) {
            putAtGap.put(revision, key);
        }
    }

    /** Records that the key changed at {@code mod} and not again up to {@code until}. */
    private void addUnchangedInterval(String key, long mod, long until) {
        if (claims.isNew(mod)
                && (unchangedKey[claims.slot(mod)].isEmpty() || unchangedKey[claims.slot(mod)].equals(key))) {
            unchangedKey[claims.slot(mod)] = key;
            unchangedUntil[claims.slot(mod)] = Math.max(unchangedUntil[claims.slot(mod)], until);
        }
    }

    private void addWatch(@Nullable Watch watch) {
        if (watch == null) {
            return;
        }
        for (Watch.Response response : watch.responses()) {
            for (Watch.Event event : response.events()) {
                KeyValue previous = event.previous();
                if (previous != null) {
                    addKeyValue(previous);
                    addUnchangedInterval(
                            previous.key(), previous.mod(), event.keyValue().mod() - 1);
                }
                long revision = gapRevision(event.keyValue());
                if (revision > 0 && watch.coversAllKeys()) {
                    allChangedKeysAtGap
                            .computeIfAbsent(revision, each -> new HashSet<>())
                            .add(event.keyValue().key());
                }
                if (event.isPut()) {
                    addKeyValue(event.keyValue());
                } else if (revision > 0) {
                    deletedAtGap
                            .computeIfAbsent(revision, each -> new ArrayList<>())
                            .add(event.keyValue().key());
                }
            }
        }
    }

    private void addKeyValue(KeyValue observed) {
        if (observed.mod() == KeyValue.UNSEEN) {
            gapsOfValue.putIfAbsent(observed.key() + "\0" + observed.value(), new HashSet<>());
        }
        if (!claims.isNew(observed.mod())) {
            return;
        }
        if (observed.version() != KeyValue.UNSEEN) {
            addVersion(observed.key(), observed.mod(), observed.version(), observed.create());
            if (claims.isNew(observed.create()) && observed.create() < observed.mod()) {
                addVersion(observed.key(), observed.create(), 1, observed.create());
            }
        }
        addPut(observed.key(), observed.create());
        long revision = gapRevision(observed);
        if (revision > 0) {
            List<KeyValue> all = observedAtGap.computeIfAbsent(revision, each -> new ArrayList<>(1));
            gapsOfValue
                    .computeIfAbsent(observed.key() + "\0" + observed.value(), each -> new HashSet<>())
                    .add(revision);
            if (!all.contains(observed)) {
                all.add(observed);
            }
        }
    }

    private void addVersion(String key, long revision, long version, long create) {
        keyOfVersion[claims.slot(revision)] = key;
        versionAt[claims.slot(revision)] = version;
        createAt[claims.slot(revision)] = create;
    }

    /** Returns the revision of the change if it is a gap, otherwise 0. */
    private long gapRevision(KeyValue observed) {
        boolean isGap = claims.isNew(observed.mod()) && claims.writer(observed.mod()) == RevisionClaims.NONE;
        return isGap ? observed.mod() : 0;
    }

    private static boolean mayDelete(@Nullable EtcdRequest request) {
        return request instanceof EtcdRequest.Revoke
                || (request instanceof Txn txn
                        && (txn.success().stream().anyMatch(Delete.class::isInstance)
                                || txn.failure().stream().anyMatch(Delete.class::isInstance)));
    }

    private void collectChanges(EtcdOperations operations) {
        for (long revision = claims.first() + 1; revision <= claims.last(); revision++) {
            int writer = claims.writer(revision);
            String singlePutKey = writer == RevisionClaims.NONE ? null : operations.singlePutKey(writer);
            if (singlePutKey != null) {
                addChange(singlePutKey, revision, false);
            } else if (writer == RevisionClaims.NONE) {
                collectGapChanges(revision);
            } else if (operations.request(writer) instanceof Txn txn) {
                collectTransactionChanges(revision, txn, Objects.requireNonNull(operations.response(writer)));
            }
        }
    }

    private void collectGapChanges(long revision) {
        for (KeyValue observed : observedAt(revision)) {
            addChange(observed.key(), revision, false);
        }
        if (observedAt(revision).isEmpty() && putAtGap.containsKey(revision)) {
            addChange(putAt(revision), revision, false);
        }
        deletedAt(revision).forEach(key -> addChange(key, revision, true));
    }

    private void collectTransactionChanges(long revision, Txn txn, EtcdResponse response) {
        List<Step> steps = response.succeeded() ? txn.success() : txn.failure();
        for (int index = 0; index < steps.size(); index++) {
            boolean hasDeleted = index < response.results().size()
                    && response.results().get(index).deleted() > 0;
            if (steps.get(index) instanceof Put put) {
                addChange(put.key(), revision, false);
            } else if (hasDeleted && steps.get(index) instanceof Delete delete) {
                if (delete.end().equals(EtcdRequest.SINGLE)) {
                    addChange(delete.key(), revision, true);
                } else {
                    hasUnknownDelete = true;
                    rangeDeleteRevisions.add(revision);
                    rangeDeletes.add(delete);
                }
            }
        }
    }

    private void addChange(String key, long revision, boolean isDelete) {
        boolean isVersionKnown = keyOfVersion[claims.slot(revision)].equals(key);
        changesOfKey
                .computeIfAbsent(key, each -> new KeyChanges())
                .add(
                        revision,
                        isDelete,
                        isVersionKnown ? versionAt[claims.slot(revision)] : 0,
                        createAt[claims.slot(revision)],
                        unchangedKey[claims.slot(revision)].equals(key) ? unchangedUntil[claims.slot(revision)] : 0);
    }

    /** Returns the known changes of the key. */
    KeyChanges keyChanges(String key) {
        return changesOfKey.getOrDefault(key, KeyChanges.EMPTY);
    }

    /** Returns the revisions at which the key was absent. */
    SortedRevisions absences(String key) {
        return absences.of(key);
    }

    /** Whether a delete of several keys covered the key after one revision and up to another. */
    boolean mayBeRangeDeleted(String key, long after, long until) {
        for (int index = rangeDeleteRevisions.firstAfter(after);
                index < rangeDeletes.size() && rangeDeleteRevisions.get(index) <= until;
                index++) {
            Delete rangeDelete = rangeDeletes.get(index);
            if (new Watch(rangeDelete.key(), rangeDelete.end(), 0, false, List.of()).covers(key)) {
                return true;
            }
        }
        return false;
    }

    List<KeyValue> observedAt(long gap) {
        return observedAtGap.getOrDefault(gap, List.of());
    }

    /** Whether a response shows a put at the gap. */
    boolean isObserved(long gap) {
        return observedAtGap.containsKey(gap) || putAtGap.containsKey(gap);
    }

    /** Returns the key that was put at a gap, or an empty string if it is not known. */
    String putAt(long gap) {
        return putAtGap.getOrDefault(gap, "");
    }

    List<String> deletedAt(long gap) {
        return deletedAtGap.getOrDefault(gap, List.of());
    }

    /**
     * Whether a change of {@code keyCount} keys can have created the gap. A watch of all keys shows the exact number.
     */
    boolean canChange(long gap, int keyCount) {
        Set<String> all = allChangedKeysAtGap.get(gap);
        return all == null || all.size() == keyCount;
    }

    /** Whether a change at a gap is consistent with the versions in later responses. */
    enum ChangeNeed {
        /** Later responses require such a change. */
        REQUIRED,
        /** No response decides it. */
        UNKNOWN,
        /** Later responses exclude the change. */
        IMPOSSIBLE
    }

    /**
     * What responses require of a change at a gap.
     *
     * @param latestRevision for a required change: the latest revision at which it can have happened; for others a
     *     preference, smaller first
     */
    record ChangeConstraint(ChangeNeed need, long latestRevision) {
        static final ChangeConstraint UNCONSTRAINED = new ChangeConstraint(ChangeNeed.UNKNOWN, Long.MAX_VALUE - 1);
        private static final ChangeConstraint UNLIKELY = new ChangeConstraint(ChangeNeed.UNKNOWN, Long.MAX_VALUE);
        private static final ChangeConstraint IMPOSSIBLE_CHANGE =
                new ChangeConstraint(ChangeNeed.IMPOSSIBLE, Long.MAX_VALUE);
    }

    /** Whether the key certainly did not change at the gap. */
    boolean isUnchanged(String key, long gap) {
        KeyChanges changes = keyChanges(key);
        return changes.isUnchanged(changes.firstAfter(gap) - 1, gap);
    }

    /** Derives the constraint from the next put of the key whose version and create revision are known. */
    ChangeConstraint constraint(EtcdState.KeyChange change, long gap) {
        KeyChanges changes = keyChanges(change.key());
        int next = changes.firstAfter(gap);
        if (changes.isUnchanged(next - 1, gap)) {
            return ChangeConstraint.IMPOSSIBLE_CHANGE;
        }
        long absent = absences.firstFrom(change.key(), gap);
        if (absent < changes.revision(next)) {
            // The key is absent before its next known change: a delete is required, a put unlikely.
            return change.after() == null
                    ? new ChangeConstraint(ChangeNeed.REQUIRED, absent)
                    : ChangeConstraint.UNLIKELY;
        }
        long latestPossible = gap + 1; // after this revision the key is known to be unchanged
        for (int index = next; index < changes.size() && !changes.isDelete(index); index++) {
            long revision = changes.revision(index);
            boolean isUnchanged = index > next && changes.isUnchanged(index - 1, revision - 1);
            latestPossible = isUnchanged ? latestPossible : revision;
            if (changes.version(index) > 0) {
                int known = index - next + 1;
                ChangeConstraint constraint = change.after() == null
                        ? deleteConstraint(change, changes.create(index), gap)
                        : putConstraint(change, changes, index, known);
                return constraint.need == ChangeNeed.REQUIRED
                        ? new ChangeConstraint(ChangeNeed.REQUIRED, Math.min(constraint.latestRevision, latestPossible))
                        : constraint;
            }
        }
        return ChangeConstraint.UNCONSTRAINED; // a delete removes all information about earlier changes
    }

    private ChangeConstraint putConstraint(EtcdState.KeyChange change, KeyChanges changes, int index, int known) {
        KeyValue after = Objects.requireNonNull(change.after());
        long create = changes.create(index);
        if (change.before() == null && create > after.create()) {
            return hasUnknownDelete
                    ? ChangeConstraint.UNLIKELY
                    : ChangeConstraint.IMPOSSIBLE_CHANGE; // the key would have to be deleted before that creation
        }
        if (create == KeyValue.UNSEEN ? hasUnknownDelete : create != after.create()) {
            return ChangeConstraint.UNCONSTRAINED;
        }
        boolean isMissing = changes.version(index) >= after.version() + known;
        return isMissing
                ? new ChangeConstraint(ChangeNeed.REQUIRED, changes.revision(index))
                : ChangeConstraint.IMPOSSIBLE_CHANGE;
    }

    private static ChangeConstraint deleteConstraint(EtcdState.KeyChange change, long create, long gap) {
        if (create == KeyValue.UNSEEN) {
            return ChangeConstraint.UNCONSTRAINED;
        }
        boolean survives = change.before() != null && create == change.before().create();
        if (survives) {
            return ChangeConstraint.IMPOSSIBLE_CHANGE;
        }
        return create > gap ? new ChangeConstraint(ChangeNeed.REQUIRED, create) : ChangeConstraint.UNCONSTRAINED;
    }

    /** Returns the revision of the next known change of the key after the gap. */
    long nextKnownChange(String key, long gap) {
        KeyChanges changes = keyChanges(key);
        return changes.revision(changes.firstAfter(gap));
    }

    /** Whether a response shows the value of the put at a gap, or without a revision. */
    boolean isValueShown(EtcdRequest.Put put) {
        return gapsOfValue.containsKey(put.key() + "\0" + put.value());
    }

    /** Returns the number of gaps at which responses show this value of the key. */
    int observedGapCount(String key, String value) {
        return gapsOfValue.getOrDefault(key + "\0" + value, Set.of()).size();
    }

    /** Returns the last revision up to {@code limit} at which the key is known to have changed, 0 if there is none. */
    long lastKnownChange(String key, long limit) {
        KeyChanges changes = keyChanges(key);
        int after = changes.firstAfter(limit);
        return after == 0 ? 0 : changes.revision(after - 1);
    }
}
