package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.history.FailedCall;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the write whose value an operation has seen although the write is reported as failed or refused. */
final class FailedWrites<S> {
    private final PartHistory<S> part;
    private final Specification<S> specification;
    private final Operation observer;

    FailedWrites(PartHistory<S> part, Operation observer) {
        this.part = part;
        this.specification = part.specification();
        this.observer = observer;
    }

    /** The newest one that would have led to this state. */
    Optional<FailedCall> leadingTo(S state) {
        return newest(shape ->
                specification.action(shape).orElse(null) instanceof Guarded<S> rule && state.equals(rule.next()));
    }

    /** The newest one whose argument the observer has returned, alone or as an element, and no other call has. */
    Optional<FailedCall> ofReturnedValue() {
        Object result = observer.shape().result();
        Set<Object> unexplained = new HashSet<>(result instanceof Collection<?> elements ? elements : List.of(result));
        for (int index = 0; index < part.size(); index++) {
            unexplained.remove(part.history().shape(part.id(index)).argument());
        }
        return newest(shape -> unexplained.contains(shape.argument()));
    }

    private Optional<FailedCall> newest(Predicate<Shape> explains) {
        History history = part.history();
        List<FailedCall> calls = new ArrayList<>(history.failedCalls());
        for (int index = 0; index < part.size(); index++) {
            int id = part.id(index);
            if (id != observer.id() && history.shape(id).outcome() == Outcome.REFUSED) {
                calls.add(new FailedCall(
                        history.client(id), history.callNs(id), history.line(id, false), history.shape(id)));
            }
        }
        return calls.stream()
                .filter(call -> call.callNs() <= observer.returnNs() && matches(call.shape(), explains))
                .max(Comparator.comparingLong(FailedCall::callNs));
    }

    private boolean matches(Shape call, Predicate<Shape> explains) {
        var succeeded =
                new Shape(call.function().toLowerCase(Locale.ROOT), call.key(), call.argument(), Nil.NIL, Outcome.OK);
        try {
            return specification.part(succeeded).equals(specification.part(observer.shape()))
                    && explains.test(succeeded);
        } catch (IllegalArgumentException e) {
            return false; // the model has never had to accept this call
        }
    }
}
