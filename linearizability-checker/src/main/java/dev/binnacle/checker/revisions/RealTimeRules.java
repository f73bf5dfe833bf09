package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Compact;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.EtcdRequest.Revoke;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.explain.EventPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Names the usual violations of compaction and leases, which real time alone shows. {@link RequestOrder} finds all. */
final class RealTimeRules {
    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final List<Integer> compactions = new ArrayList<>();
    private final Leases leases;

    private RealTimeRules(EtcdOperations operations, RevisionClaims claims, Leases leases) {
        this.leases = leases;
        this.operations = operations;
        this.claims = claims;
    }

    static Optional<EtcdFinding> checkAll(EtcdOperations operations, RevisionClaims claims, Leases leases) {
        RealTimeRules rules = new RealTimeRules(operations, claims, leases);
        for (int operation : operations.others()) {
            if (operations.request(operation) instanceof Compact
                    && operations.error(operation).isEmpty()) {
                rules.compactions.add(operation);
            }
        }
        for (int operation = 0; operation < operations.size(); operation++) {
            operations.budget().requireTime();
            Optional<EtcdFinding> finding = rules.checkOperation(operation);
            if (finding.isPresent()) {
                return finding;
            }
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> checkOperation(int operation) {
        EtcdRequest request = operations.request(operation);
        if (operations.response(operation) == null) {
            return Optional.empty();
        }
        if (request instanceof Range range && range.at() > 0) {
            return switch (operations.error(operation)) {
                case EtcdResponse.COMPACTED -> checkCompactedError(operation, range);
                case EtcdResponse.FUTURE -> checkFutureError(operation, range);
                default -> checkCompactedRead(operation, range);
            };
        }
        if (request instanceof Revoke revoke && isAnswered(operation)) {
            return checkLease(operation, revoke.lease()).or(() -> checkRevokedOnce(operation, revoke.lease()));
        }
        for (Step step : operations.stepsTaken(operation)) {
            if (step instanceof Put put && put.lease() != 0) {
                Optional<EtcdFinding> finding = checkLease(operation, put.lease());
                if (finding.isPresent()) {
                    return finding;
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
                        + " failed as compacted, but no compaction to a later revision can have succeeded"
                        + " before its return.",
                operation));
    }

    private Optional<EtcdFinding> checkFutureError(int operation, Range range) {
        boolean existed = range.at() >= claims.first()
                && range.at() <= claims.last()
                && claims.deadlineNs(range.at()) < operations.callNs(operation);
        return existed && !range.isSerializable()
                ? Optional.of(EtcdFinding.violation(
                        "REFUSED_AS_FUTURE",
                        operations.describe(operation) + " failed because the revision did not exist yet, but a"
                                + " response had shown it by " + EventPlace.time(claims.deadlineNs(range.at()))
                                + ".",
                        operation))
                : Optional.empty();
    }

    /** Checks an operation that succeeded and needs the lease. */
    private Optional<EtcdFinding> checkLease(int operation, long id) {
        Leases.Lease lease = leases.of(id);
        if (lease.existsAtStart()) {
            return Optional.empty();
        }
        String succeeded = operations.describe(operation) + " succeeded";
        if (lease.grants.isEmpty()) {
            boolean hasGrantWithoutId =
                    leases.of(0).grants.size() > leases.of(0).unansweredGrants.size();
            return Optional.of(
                    hasGrantWithoutId
                            ? EtcdFinding.undecided(
                                    succeeded + ", but the history lacks the id of a lease that was granted")
                            : EtcdFinding.violation(
                                    "LEASE_NOT_GRANTED",
                                    succeeded + ", but no request granted that lease.",
                                    operation));
        }
        int grant = lease.grants.get(0);
        if (operations.callNs(grant) > operations.returnNs(operation)) {
            String sentence = succeeded + " before the first grant of that lease was called, which is "
                    + operations.describe(grant) + ".";
            return Optional.of(EtcdFinding.violation("LEASE_BEFORE_GRANT", sentence, operation, grant));
        }
        int revoke = lease.isGrantedOnce() && !lease.revokes.isEmpty() ? lease.revokes.get(0) : -1;
        if (revoke >= 0 && operations.returnNs(revoke) < operations.callNs(operation)) {
            String sentence = succeeded + " after " + operations.describe(revoke) + " had returned.";
            return Optional.of(EtcdFinding.violation("LEASE_AFTER_REVOKE", sentence, revoke, operation));
        }
        return Optional.empty();
    }

    private Optional<EtcdFinding> checkRevokedOnce(int operation, long id) {
        Leases.Lease lease = leases.of(id);
        if (lease.existsAtStart()
                || lease.revokes.size() <= lease.grants.size()
                || lease.revokes.get(lease.grants.size()) != operation) {
            return Optional.empty();
        }
        int earlier = lease.revokes.get(lease.grants.size() - 1);
        String sentence = operations.describe(earlier) + " and " + operations.describe(operation)
                + " both succeeded, so the lease was revoked more often than it was granted.";
        return Optional.of(EtcdFinding.violation("LEASE_REVOKED_TWICE", sentence, earlier, operation));
    }
}
