package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.EtcdState;
import dev.binnacle.checker.etcd.EtcdState.KeyChange;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The possible writers of a gap, a revision that no response claims: writes without a response, revocations, and
 * expired leases.
 */
final class GapCandidates {
    private static final IndeterminateWrites NO_WRITES = new IndeterminateWrites();

    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final GapEvidence evidence;
    private final Map<String, IndeterminateWrites> writesOfKey = new HashMap<>(); // writes of only this key
    private final List<Integer> otherWrites = new ArrayList<>(); // of several keys, or with a lease
    private final Map<KeyAndValue, List<Integer>> unknownPuts = new HashMap<>();
    private final Map<Long, List<Integer>> revokesAt = new HashMap<>();
    private final GapWriters writers;
    private final int[] expiries;
    private final Leases leases;
    private final Set<Long> expired = new HashSet<>(); // at the gaps that are filled so far
    private final boolean[] isUsed;
    private final List<String> keysWritten;
    private final GapPlan plan;

    private record KeyAndValue(String key, String value) {}

    /** A revocation without a response is no candidate: the lease can expire at any time, with the same effect. */
    GapCandidates(EtcdOperations operations, RevisionClaims claims, GapEvidence evidence, Leases leases) {
        this.operations = operations;
        this.claims = claims;
        this.evidence = evidence;
        this.leases = leases;
        this.writers = new GapWriters(operations);
        this.expiries = writers.expiries();
        this.isUsed = new boolean[operations.size()];
        for (int operation : operations.others()) {
            if (operations.response(operation) == null && operations.request(operation) instanceof Txn txn) {
                indexPuts(operation, txn);
            } else if (operations.kind(operation) == EtcdOperations.OperationKind.REVOKE) {
                revokesAt
                        .computeIfAbsent(operations.revision(operation), each -> new ArrayList<>())
                        .add(operation);
            }
        }
        for (int operation : operations.others()) {
            if (operations.response(operation) == null && operations.request(operation) instanceof Txn txn) {
                groupByKey(operation, txn);
            }
        }
        this.keysWritten = writesOfKey.keySet().stream().sorted().toList();
        this.plan = GapPlan.of(keysWritten, evidence, unobservedGaps(), this::isPossible);
    }

    private void indexPuts(int operation, Txn txn) {
        List<Step> steps = new ArrayList<>(txn.success());
        steps.addAll(txn.failure());
        for (Step step : steps) {
            if (step instanceof Put put) {
                unknownPuts
                        .computeIfAbsent(new KeyAndValue(put.key(), put.value()), each -> new ArrayList<>(1))
                        .add(operation);
            }
        }
    }

    /** A put whose value was read is a candidate only where that value was read. */
    private void groupByKey(int operation, Txn txn) {
        String key = singleKey(txn);
        if (key.isEmpty()) {
            otherWrites.add(operation);
            return;
        }
        Put put = txn.success().get(0) instanceof Put each ? each : null;
        if (put == null || !isLocated(put)) {
            boolean valueMatters = put != null && (operations.isValueCompared(key) || evidence.isValueShown(put));
            writesOfKey.computeIfAbsent(key, each -> new IndeterminateWrites()).add(operation, txn, key, valueMatters);
        }
    }

    private long[] unobservedGaps() {
        return LongStream.rangeClosed(claims.first() + 1, claims.last())
                .filter(revision -> claims.writer(revision) == RevisionClaims.NONE
                        && !evidence.isObserved(revision)
                        && evidence.deletedAt(revision).isEmpty())
                .toArray();
    }

    private boolean isPossible(GapPlan.MissingChange missing, long revision) {
        IndeterminateWrites writes = writesOfKey.get(missing.key());
        return writes != null
                && !operations.isLeased(missing.key())
                && writes.hasCalledBy(missing.isPut(), operations, claims.deadlineNs(revision));
    }

    /** Whether the value was read at as many gaps as there are puts of it, so that every put has its gap. */
    private boolean isLocated(Put put) {
        int puts = unknownPuts
                .getOrDefault(new KeyAndValue(put.key(), put.value()), List.of())
                .size();
        return puts <= evidence.observedGapCount(put.key(), put.value());
    }

    /** Returns the key of a transaction of one step, or an empty string for other transactions. */
    private static String singleKey(Txn txn) {
        if (txn.success().size() != 1 || !txn.failure().isEmpty()) {
            return "";
        }
        Step step = txn.success().get(0);
        if (step instanceof Put put) {
            return put.lease() != 0 ? "" : put.key();
        }
        return step instanceof EtcdRequest.Delete delete && delete.end().equals(EtcdRequest.SINGLE) ? delete.key() : "";
    }

    GapWriters writers() {
        return writers;
    }

    /** Returns the successful revocations whose response has the revision. */
    List<Integer> revokesAt(long revision) {
        return revokesAt.getOrDefault(revision, List.of());
    }

    void markUsed(int candidate, boolean used) {
        if (candidate >= 0) {
            isUsed[candidate] = used;
        } else if (used) {
            expired.add(writers.endedLease(candidate));
        } else {
            expired.remove(writers.endedLease(candidate));
        }
    }

    /**
     * Possible writers of a gap, in order of preference.
     *
     * @param hasLessLikely whether {@link #all} has more of them
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record CandidateSelection(int[] candidates, boolean hasLessLikely) {}

    /**
     * Returns the candidates to try first, for the state just before the gap: those for the change that the plan has
     * there, or else a change that no response restricts, or else all.
     */
    CandidateSelection select(long gap, EtcdState state) {
        if (evidence.isObserved(gap) || revokesAt.containsKey(gap)) {
            return new CandidateSelection(all(gap, state), false);
        }
        GapPlan.MissingChange missing = plan.at(gap);
        if (missing == null) {
            return unconstrained(gap, state);
        }
        int[] planned = planned(gap, state, missing);
        return planned.length == 0
                ? new CandidateSelection(all(gap, state), false)
                : new CandidateSelection(planned, true);
    }

    private int[] planned(long gap, EtcdState state, GapPlan.MissingChange missing) {
        List<GapCandidate> found = new ArrayList<>();
        IndeterminateWrites writes = writesOfKey.get(missing.key());
        if (writes != null) {
            addPossibleWrites(gap, state, missing.key(), writes, found);
        }
        found.removeIf(each -> !(operations.request(each.id) instanceof Txn txn)
                || (txn.success().get(0) instanceof Put) != missing.isPut());
        return found.stream().mapToInt(GapCandidate::id).toArray();
    }

    /** Starts with another key at each gap, so that no key runs out of writes early. */
    private CandidateSelection unconstrained(long gap, EtcdState state) {
        List<GapCandidate> found = new ArrayList<>();
        int examined = 0;
        for (int turn = 0; turn < keysWritten.size(); turn++) {
            String key = keysWritten.get(Math.floorMod(gap + turn, keysWritten.size()));
            addPossibleWrites(gap, state, key, Objects.requireNonNull(writesOfKey.get(key)), found);
            for (; examined < found.size(); examined++) {
                if (found.get(examined).latestRevision == GapEvidence.ChangeConstraint.UNCONSTRAINED.latestRevision()) {
                    return new CandidateSelection(new int[] {found.get(examined).id}, true);
                }
            }
        }
        return new CandidateSelection(withOtherWriters(gap, state, found), false);
    }

    /** Returns all candidates in order of preference, for the state just before the gap. */
    int[] all(long gap, EtcdState state) {
        List<GapCandidate> found = new ArrayList<>();
        for (int revoke : revokesAt(gap)) {
            addIfPossible(gap, state, revoke, found);
        }
        List<KeyValue> observed = evidence.observedAt(gap);
        if (observed.isEmpty()) {
            String put = evidence.putAt(gap);
            for (String key : put.isEmpty() ? keysWritten : List.of(put)) {
                addPossibleWrites(gap, state, key, writesOfKey.getOrDefault(key, NO_WRITES), found);
            }
            return withOtherWriters(gap, state, found);
        }
        KeyValue first = observed.get(0);
        for (int operation : unknownPuts.getOrDefault(new KeyAndValue(first.key(), first.value()), List.of())) {
            addIfPossible(gap, state, operation, found);
        }
        return sortedIds(found);
    }

    private int[] withOtherWriters(long gap, EtcdState state, List<GapCandidate> found) {
        for (int operation : otherWrites) {
            addIfPossible(gap, state, operation, found);
        }
        for (int expiry : expiries) {
            long lease = writers.endedLease(expiry);
            if (state.hasKeys(lease) && leases.of(lease).mayExpireAt(gap)) {
                addIfPossible(gap, state, expiry, found);
            }
        }
        return sortedIds(found);
    }

    private static int[] sortedIds(List<GapCandidate> found) {
        found.sort(Comparator.comparingLong(GapCandidate::latestRevision));
        return found.stream().mapToInt(GapCandidate::id).toArray();
    }

    /** Writes that compare the revision of the key come first, because they fail after its next change. */
    private void addPossibleWrites(
            long gap, EtcdState state, String key, IndeterminateWrites writes, List<GapCandidate> found) {
        if (!evidence.isObserved(gap) && evidence.isUnchanged(key, gap)) {
            return;
        }
        KeyValue present = state.get(key);
        writes.putsComparing(present == null ? 0 : present.mod())
                .forEach(each -> addIfPossible(gap, state, each, found));
        writes.conditional().forEach(each -> addIfPossible(gap, state, each, found));
        firstUnused(gap, writes.puts()).ifPresent(each -> addIfPossible(gap, state, each, found));
        if (present != null) {
            firstUnused(gap, writes.deletes()).ifPresent(each -> addIfPossible(gap, state, each, found));
        }
    }

    /**
     * A possible writer, and the latest revision at which its change can have happened; those without a limit come
     * last.
     */
    private record GapCandidate(int id, long latestRevision) {}

    private OptionalInt firstUnused(long gap, List<Integer> group) {
        for (int operation : group) {
            if (operations.callNs(operation) > claims.deadlineNs(gap)) {
                break;
            }
            if (!isUsed[operation]) {
                return OptionalInt.of(operation);
            }
        }
        return OptionalInt.empty();
    }

    private void addIfPossible(long gap, EtcdState state, int candidate, List<GapCandidate> found) {
        operations.budget().requireTime();
        boolean isAvailable =
                candidate < 0 || (!isUsed[candidate] && operations.callNs(candidate) <= claims.deadlineNs(gap));
        if (!isAvailable) {
            return;
        }
        writers.apply(candidate, state);
        List<KeyChange> changes = List.copyOf(state.changes());
        state.undo(changes);
        boolean fits = !changes.isEmpty() && explains(gap, changes) && leasesMayExist(gap, changes);
        if (!fits) {
            return;
        }
        GapEvidence.ChangeConstraint constraint = strictestConstraint(gap, changes);
        if (constraint.need() != GapEvidence.ChangeNeed.IMPOSSIBLE) {
            found.add(new GapCandidate(
                    candidate, Math.min(constraint.latestRevision(), expiry(gap, candidate, constraint))));
        }
    }

    /** A required transaction that compares a revision succeeds only until the next change of the key. */
    private long expiry(long gap, int candidate, GapEvidence.ChangeConstraint constraint) {
        boolean isRequired = constraint.need() == GapEvidence.ChangeNeed.REQUIRED && candidate >= 0;
        if (isRequired
                && operations.request(candidate) instanceof Txn txn
                && !txn.compares().isEmpty()) {
            return evidence.nextKnownChange(txn.compares().get(0).key(), gap);
        }
        return Long.MAX_VALUE;
    }

    private boolean leasesMayExist(long gap, List<KeyChange> changes) {
        for (KeyChange change : changes) {
            KeyValue after = change.after();
            if (after != null && after.lease() != 0) {
                Leases.Lease lease = leases.of(after.lease());
                if (!lease.mayAttachAt(gap) || (lease.isGrantedOnce() && expired.contains(after.lease()))) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean explains(long gap, List<KeyChange> changes) {
        if (!evidence.canChange(gap, changes.size())) {
            return false;
        }
        for (KeyValue observed : evidence.observedAt(gap)) {
            if (changes.stream()
                    .noneMatch(
                            change -> change.after() != null && change.after().matchesObserved(observed))) {
                return false;
            }
        }
        String put = evidence.putAt(gap);
        if (!put.isEmpty()
                && changes.stream()
                        .noneMatch(
                                change -> change.after() != null && change.key().equals(put))) {
            return false;
        }
        for (String key : evidence.deletedAt(gap)) {
            if (changes.stream()
                    .noneMatch(change -> change.after() == null && change.key().equals(key))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the strictest constraint on any of the changes. */
    private GapEvidence.ChangeConstraint strictestConstraint(long gap, List<KeyChange> changes) {
        GapEvidence.ChangeConstraint strictest =
                new GapEvidence.ChangeConstraint(GapEvidence.ChangeNeed.UNKNOWN, Long.MAX_VALUE);
        for (KeyChange change : changes) {
            GapEvidence.ChangeConstraint constraint = evidence.constraint(change, gap);
            if (constraint.need() == GapEvidence.ChangeNeed.IMPOSSIBLE && !evidence.isObserved(gap)) {
                return constraint;
            }
            strictest = constraint.latestRevision() < strictest.latestRevision() ? constraint : strictest;
        }
        return strictest;
    }

    String describe(long gap) {
        List<KeyValue> observed = evidence.observedAt(gap);
        return observed.isEmpty() ? "" : " Responses show these keys from that revision: " + observed + ".";
    }

    /** Whether a candidate may affect the result of a request; true if that cannot be excluded. */
    boolean mayAffect(int candidate, EtcdRequest request) {
        String changed = candidate >= 0 && operations.request(candidate) instanceof Txn txn ? singleKey(txn) : "";
        if (changed.isEmpty()) {
            return true;
        }
        if (request instanceof EtcdRequest.Range range) {
            return new Watch(range.key(), range.end(), 0, false, List.of()).covers(changed);
        }
        if (request instanceof Txn txn && !singleKey(txn).isEmpty()) {
            boolean compares =
                    txn.compares().stream().anyMatch(compare -> compare.key().equals(changed));
            return compares || singleKey(txn).equals(changed);
        }
        return true;
    }
}
