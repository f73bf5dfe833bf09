package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.KeyValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Contradictions that hold for every assignment of gaps and need no replay: a read at revision q that returns a key as
 * of revision m although the key changed in between or its lease was revoked, or a value that no write can have put at
 * revision m.
 */
final class StaticContradictions {
    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final GapEvidence evidence;
    private final Leases leases;
    private final Set<String> unansweredPuts = new HashSet<>(); // key, zero character and value

    private final Map<String, KeyValue> initialKeys = new HashMap<>();
    private boolean hasSearched;
    private Optional<EtcdFinding> first = Optional.empty();

    StaticContradictions(EtcdOperations operations, RevisionClaims claims, GapEvidence evidence, Leases leases) {
        this.leases = leases;
        this.operations = operations;
        this.claims = claims;
        this.evidence = evidence;
        operations.initial().keys().forEach(each -> initialKeys.put(each.key(), each));
        for (int operation : operations.others()) {
            if (operations.response(operation) == null && operations.request(operation) instanceof Txn txn) {
                collect(txn.success());
                collect(txn.failure());
            }
        }
    }

    private void collect(List<Step> steps) {
        for (Step step : steps) {
            if (step instanceof Put put) {
                unansweredPuts.add(put.key() + "\0" + put.value());
            }
        }
    }

    /** Returns the first contradiction. Searches the whole history once. */
    Optional<EtcdFinding> contradiction() {
        if (!hasSearched) {
            first = search();
            hasSearched = true;
        }
        return first;
    }

    private Optional<EtcdFinding> search() {
        for (int operation = 0; operation < operations.size(); operation++) {
            if (operations.isRead(operation) && operations.stateRevision(operation) > 0) {

                long revision = operations.stateRevision(operation);
                for (EtcdResponse.Result result : operations.resultsWithValues(operation)) {
                    for (KeyValue observed : result.keyValues()) {
                        Optional<EtcdFinding> finding = check(operation, revision, observed);
                        finding = finding.isPresent() ? finding : checkLease(operation, revision, observed);
                        if (finding.isPresent()) {
                            return finding;
                        }
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> check(int operation, long revision, KeyValue observed) {
        if (observed.mod() == KeyValue.UNSEEN) {
            return Optional.empty();
        }
        long known = evidence.lastKnownChange(observed.key(), revision);
        boolean isMissed = known > observed.mod();
        if (!isMissed && mayHavePut(observed)) {
            return Optional.empty();
        }
        String prefix = operations.describe(operation) + " read " + observed + " at revision " + revision;
        if (isMissed) {
            int writer = claims.claimedWriter(known);
            String sentence = prefix + ", but that key changed at revision " + known;
            return Optional.of(
                    writer >= 0
                            ? EtcdFinding.violation(
                                    "WRONG_READ",
                                    sentence + ". It missed " + operations.describe(writer) + ".",
                                    writer,
                                    operation)
                            : EtcdFinding.violation("WRONG_READ", sentence + ", as other responses show.", operation));
        }
        return Optional.of(EtcdFinding.violation(
                "WRONG_READ",
                prefix + ", but no request can have put that value at revision " + observed.mod() + ".",
                operation));
    }

    private boolean mayHavePut(KeyValue observed) {
        if (!claims.isNew(observed.mod())) {
            KeyValue initial = initialKeys.get(observed.key());
            return initial != null
                    && initial.mod() == observed.mod()
                    && initial.value().equals(observed.value());
        }
        int writer = claims.claimedWriter(observed.mod());
        if (writer == RevisionClaims.NONE) {
            return unansweredPuts.contains(observed.key() + "\0" + observed.value());
        }
        EtcdResponse response = operations.response(writer);
        if (response == null || !(operations.request(writer) instanceof Txn txn)) {
            return false;
        }
        for (Step step : response.succeeded() ? txn.success() : txn.failure()) {
            if (step instanceof Put put
                    && put.key().equals(observed.key())
                    && (put.keepsValue() || put.value().equals(observed.value()))) {
                return true;
            }
        }
        return false;
    }

    private Optional<EtcdFinding> checkLease(int operation, long revision, KeyValue observed) {
        long lease = leaseOf(observed);
        for (int revoke : lease == 0 ? List.<Integer>of() : leases.of(lease).revokes) {
            if (observed.mod() > 0
                    && observed.mod() <= operations.revision(revoke)
                    && operations.revision(revoke) <= revision) {
                String sentence = operations.describe(operation) + " read " + observed + " at revision " + revision
                        + ", but " + operations.describe(revoke) + " had deleted the keys of that lease by revision "
                        + operations.revision(revoke) + ".";
                return Optional.of(EtcdFinding.violation("KEY_SURVIVES_REVOKE", sentence, revoke, operation));
            }
        }
        return Optional.empty();
    }

    /** Returns the lease that was recorded with the key, or else that of its put; 0 if neither is known. */
    private long leaseOf(KeyValue observed) {
        if (observed.lease() != KeyValue.UNSEEN) {
            return observed.lease();
        }
        int writer = !claims.isNew(observed.mod()) ? RevisionClaims.NONE : claims.claimedWriter(observed.mod());
        for (Step step : writer == RevisionClaims.NONE ? List.<Step>of() : operations.stepsTaken(writer)) {
            if (step instanceof Put put && put.key().equals(observed.key())) {
                return put.lease();
            }
        }
        return 0;
    }
}
