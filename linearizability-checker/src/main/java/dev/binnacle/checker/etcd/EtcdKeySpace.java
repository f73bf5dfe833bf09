package dev.binnacle.checker.etcd;

import dev.binnacle.checker.etcd.EtcdRequest.Compact;
import dev.binnacle.checker.etcd.EtcdRequest.Grant;
import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.EtcdRequest.Revoke;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Effect;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.revisions.RevisionChecker;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * etcd's key space as a specification for the search: ranges, transactions, leases, compaction and revisions. Exact,
 * and meant for short histories without revisions; {@link RevisionChecker} checks long ones. Serializable reads and
 * reads of old revisions have no place in the order and are checked only there.
 */
public record EtcdKeySpace() implements Specification<EtcdState> {

    private record EtcdAction(EtcdRequest request, @Nullable EtcdResponse observed) implements Action<EtcdState> {
        @Override
        public @Nullable EtcdState apply(EtcdState state) {
            if (request instanceof Range) {
                boolean fits = observed != null
                        && (observed.revision() == KeyValue.UNSEEN || observed.revision() == state.revision())
                        && state.answer(request, observed).matchesObserved(observed);
                return fits ? state : null;
            }
            EtcdState next = new EtcdState(state);
            EtcdResponse expected = respond(next);
            return observed == null || expected.matchesWithPrevious(observed) ? next : null;
        }

        private EtcdResponse respond(EtcdState next) {
            if (request instanceof Txn txn) {
                return next.transact(txn, observed);
            }
            if (request instanceof Grant grant) {
                next.grant(grant.lease());
            } else if (request instanceof Revoke revoke) {
                if (!next.hasLease(revoke.lease())) {
                    return EtcdResponse.error(next.revision(), "lease not found");
                }
                next.revoke(revoke.lease());
            } else if (request instanceof Compact compact) {
                if (compact.at() <= next.compacted() || compact.at() > next.revision()) {
                    return EtcdResponse.error(next.revision(), compact.at() > next.revision() ? "future" : "compacted");
                }
                next.compact(compact.at());
            }
            return new EtcdResponse(next.revision(), true, List.of(), "");
        }

        @Override
        public Effect effect() {
            return request instanceof Range ? Effect.OBSERVES : Effect.CHANGES;
        }
    }

    /**
     * Whether this model alone decides the history: all requests are linearizable reads of the latest revision or
     * transactions without leases.
     */
    public static boolean isExactFor(History history) {
        return InitialState.of(history).equals(InitialState.EMPTY)
                && history.shapes().stream().allMatch(EtcdKeySpace::isExactFor);
    }

    private static boolean isExactFor(Shape shape) {
        boolean isRefused = shape.result() instanceof EtcdResponse response
                && !response.error().isEmpty();
        if (shape.argument() instanceof Range range) {
            return !isRefused && !range.isSerializable() && range.at() == 0;
        }
        return !isRefused
                && shape.argument() instanceof Txn txn
                && !txn.isSerializable()
                && Stream.concat(txn.success().stream(), txn.failure().stream())
                        .noneMatch(step -> step instanceof EtcdRequest.Put put && put.lease() != 0);
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public EtcdState initial() {
        return new EtcdState();
    }

    @Override
    public Optional<Action<EtcdState>> action(Shape shape) {
        if (!(shape.argument() instanceof EtcdRequest request)) {
            throw unknownFunction(shape);
        }
        EtcdResponse observed = shape.result() instanceof EtcdResponse response ? response : null;
        boolean isUnordered = request instanceof Range range && (range.isSerializable() || range.at() > 0);
        boolean isIrrelevant = shape.outcome() == Outcome.UNKNOWN && request instanceof Range;
        return isUnordered || isIrrelevant ? Optional.empty() : Optional.of(new EtcdAction(request, observed));
    }

    @Override
    public Object part(Shape shape) {
        return WHOLE;
    }
}
