package dev.binnacle.checker.explain;

import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.Effect;
import dev.binnacle.checker.model.Guarded;
import dev.binnacle.checker.model.OwnModels;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Operation;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operations of one part in the order of their calls, with the positions of their events. Times are positions,
 * because only the order of events matters.
 */
final class PartHistory<S> {
    static final int NEVER = Integer.MAX_VALUE;

    private final History history;
    private final Budget time;
    private final Specification<S> specification;
    private final int[] ids;
    private final int[] callAt; // by index in ids
    private final int[] returnAt; // likewise; NEVER without a return
    private final int[] byReturn; // indexes of those that returned, in that order
    private final Map<Integer, Optional<Action<S>>> actionOfShape = new HashMap<>();

    PartHistory(History history, Specification<S> specification, int[] ids, Budget time) {
        this.time = time;
        this.history = history;
        this.specification = OwnModels.isOwn(specification) ? new RecordedActions<>(specification) : specification;
        this.ids = ids;
        this.callAt = new int[ids.length];
        this.returnAt = new int[ids.length];
        int[] indexOf = new int[history.size()];
        Arrays.fill(indexOf, -1);
        Arrays.fill(returnAt, NEVER);
        for (int index = 0; index < ids.length; index++) {
            indexOf[ids[index]] = index;
        }
        int[] returned = new int[ids.length];
        int count = 0;
        for (int position = 0; position < history.eventCount(); position++) {
            int event = history.event(position);
            int index = indexOf[History.operationOf(event)];
            if (index >= 0 && !History.isReturn(event)) {
                callAt[index] = position;
            } else if (index >= 0) {
                returnAt[index] = position;
                returned[count++] = index;
            }
        }
        this.byReturn = Arrays.copyOf(returned, count);
    }

    /** The deadline of the explanation. */
    Budget time() {
        return time;
    }

    History history() {
        return history;
    }

    Specification<S> specification() {
        return specification;
    }

    int size() {
        return ids.length;
    }

    int id(int index) {
        return ids[index];
    }

    int callAt(int index) {
        return callAt[index];
    }

    int returnAt(int index) {
        return returnAt[index];
    }

    int returnAtOf(int id) {
        return returnAt[Arrays.binarySearch(ids, id)];
    }

    /** The number of operations that returned. */
    int returnCount() {
        return byReturn.length;
    }

    /** The operation with the return of this rank. */
    int returned(int rank) {
        return byReturn[rank];
    }

    int rankOfReturn(int id) {
        for (int rank = 0; rank < byReturn.length; rank++) {
            if (ids[byReturn[rank]] == id) {
                return rank;
            }
        }
        throw new IllegalArgumentException("operation " + id + " did not return");
    }

    /** The action of an operation; {@code null} if it has neither an effect nor information. */
    @Nullable
    Action<S> action(int index) {
        Integer shape = history.shapeIndex(ids[index]);
        Optional<Action<S>> known = actionOfShape.get(shape);
        if (known == null) {
            known = specification.action(history.shapes().get(shape));
            actionOfShape.put(shape, known);
        }
        return known.orElse(null);
    }

    /** The action if it is a single rule. */
    @Nullable
    Guarded<S> rule(int index) {
        return action(index) instanceof Guarded<S> rule ? rule : null;
    }

    boolean observes(int index) {
        Action<S> action = action(index);
        return action == null || action.effect() == Effect.OBSERVES;
    }

    /** Returns the operation as it was known at an event: without a result if it had not returned. */
    Operation until(int index, int end) {
        return returnAt[index] <= end
                ? operation(index, history.shape(ids[index]), returnAt[index])
                : maybeHappened(index);
    }

    /** Returns the operation without its return and its result. */
    Operation maybeHappened(int index) {
        return withoutResult(operation(index, history.shape(ids[index]), Operation.NEVER), specification);
    }

    Window<S> window(List<Operation> operations, S start) {
        return new Window<>(specification, operations, List.of(start), false, time);
    }

    static Operation withoutResult(Operation operation, Specification<?> specification) {
        Shape shape = RecordedActions.recorded(operation.shape());
        Object result = specification instanceof RecordedActions ? new RecordedActions.Later(shape) : Nil.NIL;
        Shape unknown = new Shape(shape.function(), shape.key(), shape.argument(), result, Outcome.UNKNOWN);
        return new Operation(operation.id(), operation.client(), operation.callNs(), Operation.NEVER, unknown);
    }

    private Operation operation(int index, Shape shape, long returned) {
        return new Operation(ids[index], history.client(ids[index]), callAt[index], returned, shape);
    }
}
