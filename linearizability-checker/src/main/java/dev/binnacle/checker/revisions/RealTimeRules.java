package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Compact;
import dev.binnacle.checker.etcd.EtcdRequest.Grant;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.EtcdRequest.Revoke;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.EtcdResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Rules about errors, compaction and leases that depend only on real time and not on the order of revisions. */
final class RealTimeRules {
    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final List<Integer> compactions = new ArrayList<>();
    private final Map<Long, Integer> grants = new HashMap<>();
    private final Map<Long, Integer> revokes = new HashMap<>(); // the first to return
    private boolean hasRules; // whether the history has any such operation or an error

    private RealTimeRules(EtcdOperations operations, RevisionClaims claims) {
        this.operations = operations;
        this.claims = claims;
    }

    static Optional<EtcdFinding> checkAll(EtcdOperations operations, RevisionClaims claims) {
        RealTimeRules rules = new RealTimeRules(operations, claims);
        for (int operation : operations.uncommon()) {
            rules.collect(operation);
        }
        for (int operation = 0; rules.hasRules && operation < operations.size(); operation++) {
            Optional<EtcdFinding> finding = rules.checkOperation(operation);
            if (finding.isPresent()) {
                return finding;
            }
        }
        return Optional.empty();
    }

    private void collect(int operation) {
        EtcdRequest request = operations.request(operation);
        EtcdResponse response = operations.response(operation);
        boolean mayHaveHappened = response == null || response.error().isEmpty();
        hasRules |= !mayHaveHappened || !(request == null || request instanceof Txn || request instanceof Range);
        if (request instanceof Compact && mayHaveHappened) {
            compactions.add(operation);
        } else if (request instanceof Grant grant && mayHaveHappened) {
            grants.merge(grant.lease(), operation, Math::min);
        } else if (request instanceof Revoke revoke
                && response != null
                && response.error().isEmpty()) {
            revokes.merge(
                    revoke.lease(),
                    operation,
                    (one, other) -> operations.returnNs(one) <= operations.returnNs(other) ? one : other);
        }
    }

    private Optional<EtcdFinding> checkOperation(int operation) {
        EtcdRequest request = operations.request(operation);
        EtcdResponse response = operations.response(operation);
        if (response == null) {
            return Optional.empty();
        }
        if (request instanceof Range range && range.at() > 0) {
            return switch (response.error()) {
                case "compacted" -> checkCompactedError(operation, range);
                case "future" -> checkFutureError(operation, range);
                default -> checkCompactedRead(operation, range);
            };
        }
        if (request instanceof Txn txn && response.error().isEmpty()) {
            for (Step step : response.succeeded() ? txn.success() : txn.failure()) {
                if (step instanceof Put put && put.lease() > 0) {
                    Optional<EtcdFinding> finding = checkLease(operation, put.lease());
                    if (finding.isPresent()) {
                        return finding;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> checkCompactedRead(int operation, Range range) {
        for (int compaction : compactions) {
            Compact compact = (Compact) Objects.requireNonNull(operations.request(compaction));
            boolean hasReturned = operations.response(compaction) != null
                    && operations.returnNs(compaction) < operations.callNs(operation);
            if (hasReturned && compact.at() > range.at() && !range.isSerializable() && isAnswered(operation)) {
                return Optional.of(EtcdFinding.violation(
                        "READ_OF_COMPACTED",
                        operations.describe(operation) + " succeeded after " + operations.describe(compaction)
                                + " had returned.",
                        compaction,
                        operation));
            }
        }
        return Optional.empty();
    }

    private boolean isAnswered(int operation) {
        EtcdResponse response = operations.response(operation);
        return response != null && response.error().isEmpty();
    }

    private Optional<EtcdFinding> checkCompactedError(int operation, Range range) {
        for (int compaction : compactions) {
            Compact compact = (Compact) Objects.requireNonNull(operations.request(compaction));
            if (compact.at() > range.at() && operations.callNs(compaction) <= operations.returnNs(operation)) {
                return Optional.empty();
            }
        }
        return Optional.of(EtcdFinding.violation(
                "REFUSED_AS_COMPACTED",
                operations.describe(operation)
                        + " failed as compacted, but no compaction of that revision was called before its return.",
                operation));
    }

    private Optional<EtcdFinding> checkFutureError(int operation, Range range) {
        boolean existed =
                range.at() <= claims.last() && claims.deadlineNs((int) range.at()) < operations.callNs(operation);
        return existed && !range.isSerializable()
                ? Optional.of(EtcdFinding.violation(
                        "REFUSED_AS_FUTURE",
                        operations.describe(operation) + " failed because the revision did not exist yet, but a"
                                + " response had shown it by " + claims.deadlineNs((int) range.at()) + " ns.",
                        operation))
                : Optional.empty();
    }

    private Optional<EtcdFinding> checkLease(int operation, long lease) {
        Integer grant = grants.get(lease);
        if (grant != null && operations.callNs(grant) > operations.returnNs(operation)) {
            return Optional.of(EtcdFinding.violation(
                    "LEASE_BEFORE_GRANT",
                    operations.describe(operation) + " succeeded before " + operations.describe(grant) + " was called.",
                    operation,
                    grant));
        }
        Integer revoke = revokes.get(lease);
        if (revoke != null && operations.returnNs(revoke) < operations.callNs(operation)) {
            return Optional.of(EtcdFinding.violation(
                    "LEASE_AFTER_REVOKE",
                    operations.describe(operation) + " succeeded after " + operations.describe(revoke)
                            + " had returned.",
                    revoke,
                    operation));
        }
        return Optional.empty();
    }
}
