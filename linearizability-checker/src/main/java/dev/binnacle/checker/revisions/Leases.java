package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The requests that grant, use and revoke each lease, and the revisions at which the lease may have existed. */
final class Leases {
    private static final Lease UNKNOWN = new Lease();

    private final Map<Long, Lease> byId = new TreeMap<>();

    /** The requests of one lease id. The id can be granted again after the lease has ended. */
    static final class Lease {
        /** The grants that succeeded or have no response, in the order of calls. */
        final List<Integer> grants = new ArrayList<>();

        /** The grants without a response, in the order of calls. */
        final List<Integer> unansweredGrants = new ArrayList<>();

        /** The revocations that succeeded, in the order of calls. */
        final List<Integer> revokes = new ArrayList<>();

        private long grantedAt; // the revision in the response to a grant
        private long lastPutAt;
        private boolean existsAtStart;
        private long revokedAt = Long.MAX_VALUE;

        /** Whether the lease cannot exist again after it has ended. */
        boolean isGrantedOnce() {
            return grants.size() == 1 && !existsAtStart;
        }

        boolean existsAtStart() {
            return existsAtStart;
        }

        /** Whether a put at the revision can have attached a key. */
        boolean mayAttachAt(long revision) {
            return isGrantedOnce() ? grantedAt < revision && revision <= revokedAt : existsAtStart || !grants.isEmpty();
        }

        /** Whether the expiry of the lease can have created the revision. */
        boolean mayExpireAt(long revision) {
            return !isGrantedOnce() || (revokes.isEmpty() && lastPutAt < revision);
        }
    }

    Leases(EtcdOperations operations) {
        operations.leasesOfPuts().forEach(this::create);
        operations.initial().leases().forEach(id -> create(id).existsAtStart = true);
        for (int operation : operations.others()) {
            if (operations.error(operation).isEmpty()) {
                add(operations, operation);
            }
        }
        for (int operation = 0; !byId.isEmpty() && operation < operations.size(); operation++) {
            for (EtcdRequest.Step step : operations.stepsTaken(operation)) {
                if (step instanceof EtcdRequest.Put put && put.lease() != 0) {
                    Lease lease = create(put.lease());
                    lease.lastPutAt = Math.max(lease.lastPutAt, operations.revision(operation));
                }
            }
        }
    }

    private void add(EtcdOperations operations, int operation) {
        boolean isAnswered = operations.response(operation) != null;
        if (operations.request(operation) instanceof EtcdRequest.Grant grant) {
            Lease lease = create(grant.lease());
            lease.grants.add(operation);
            lease.grantedAt = operations.revision(operation);
            if (!isAnswered) {
                lease.unansweredGrants.add(operation);
            }
        } else if (isAnswered && operations.request(operation) instanceof EtcdRequest.Revoke revoke) {
            Lease lease = create(revoke.lease());
            lease.revokes.add(operation);
            lease.revokedAt = operations.revision(operation);
        }
    }

    private Lease create(long id) {
        return byId.computeIfAbsent(id, each -> new Lease());
    }

    Lease of(long id) {
        return byId.getOrDefault(id, UNKNOWN);
    }

    boolean isEmpty() {
        return byId.isEmpty();
    }
}
