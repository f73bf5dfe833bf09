package dev.binnacle.checker.revisions;

import dev.binnacle.checker.Verdict;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The last step for an assignment of writers to gaps that explains all keys: the order of all requests. */
final class OrderCheck {
    private final EtcdOperations operations;
    private final RevisionClaims claims;
    private final Leases leases;
    private boolean hasFailed;
    private @Nullable List<Integer> order;

    OrderCheck(EtcdOperations operations, RevisionClaims claims, Leases leases) {
        this.operations = operations;
        this.claims = claims;
        this.leases = leases;
    }

    /** Returns empty if the writers that the gaps have now allow an order. */
    Optional<Contradiction> check() {
        if (!RequestOrder.isNeeded(operations, leases)) {
            return Optional.empty();
        }
        RequestOrder search = new RequestOrder(operations, claims, leases, true);
        Verdict verdict = search.search();
        if (verdict == Verdict.LINEARIZABLE) {
            order = search.order();
            return Optional.empty();
        }
        if (!hasFailed) {
            hasFailed = true;
            RequestOrder withAnyWriters = new RequestOrder(operations, claims, leases, false);
            if (withAnyWriters.search() == Verdict.VIOLATION) {
                return Optional.of(Contradiction.certain(withAnyWriters.finding()));
            }
        }
        return Optional.of(
                verdict == Verdict.VIOLATION
                        ? new Contradiction(search.finding(), search.furthestRevision() + 1)
                        : Contradiction.certain(
                                EtcdFinding.undecided("too many orders of concurrent grants, revocations and"
                                        + " compactions are possible. " + search.describeEnd())));
    }

    /** Returns the operations in the order found; empty if the revisions alone give the order. */
    Optional<List<Integer>> order() {
        return Optional.ofNullable(order);
    }
}
