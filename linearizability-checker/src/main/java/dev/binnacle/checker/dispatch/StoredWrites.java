package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.etcd.EtcdKeySpace;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.model.Action;
import dev.binnacle.checker.model.DrainedQueue;
import dev.binnacle.checker.model.FencedLock;
import dev.binnacle.checker.model.Mutex;
import dev.binnacle.checker.model.OwnModels;
import dev.binnacle.checker.model.Specification;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A system that stores nothing gives no wrong answer as long as its writes fail, or nobody reads after them. So a
 * history passes only with a result that is impossible in the initial state.
 */
final class StoredWrites {
    private static final String NONE_SHOWN = "no write is shown to be stored: ";

    private StoredWrites() {}

    /** Returns what a history without a violation lacks for a pass. */
    static <S> Optional<String> findMissing(History history, Specification<S> model) {
        if (model instanceof EtcdKeySpace) {
            return findMissingInEtcd(history);
        } else if (history.source().notes().showsSetUpWrite()) {
            return Optional.empty();
        }
        boolean isOwn = OwnModels.isOwn(model) && !(model instanceof ResultReading);
        // A lock or a source of identifiers has no reads. It shows its state by what it grants for a second time.
        boolean mayGrant = model instanceof Mutex || model instanceof FencedLock || isOwn;
        Set<Object> granted = new HashSet<>();
        for (int operation = 0; operation < history.size(); operation++) {
            Shape shape = history.shape(operation);
            if (DrainedQueue.isDrain(model, shape)) {
                if (shape.result() instanceof Collection<?> elements && !elements.isEmpty()) {
                    return Optional.empty();
                }
                continue;
            }
            Optional<Action<S>> action = shape.outcome() == Outcome.UNKNOWN ? Optional.empty() : model.action(shape);
            S next = action.isPresent() ? action.get().apply(model.initial()) : model.initial();
            if (next == null
                    || (mayGrant
                            && !next.equals(model.initial())
                            && model.observes(shape)
                            && !granted.add(shape.key()))) {
                return Optional.empty();
            }
        }
        return Optional.of(NONE_SHOWN + "every result is also possible in the initial state. A run needs "
                + (isOwn ? "a result that depends on an earlier call" : wanted(model.name())));
    }

    private static String wanted(String model) {
        return switch (model) {
            case "queue", "unordered-queue" -> "a dequeue or a drain that returns an element";
            case "stack" -> "a pop that returns an element";
            case "set" -> "a read or a contains that finds an element";
            case "counter" -> "a read of another number than the initial one";
            case "mutex" -> "a release or a second acquire that succeeds";
            case "fenced-lock" -> "a second acquire that succeeds, or a write that is refused";
            case "lease" -> "a call that finds a lease granted";
            case "multi-register", "list-append" -> "a transaction that reads what another one has written";
            default -> "a write that takes effect, and a read that returns its value";
        };
    }

    /** The response to a write only claims a revision. A key or a second response shows that the store has kept it. */
    static Optional<String> findMissingInEtcd(History history) {
        long initial = InitialState.of(history).revision();
        int reports = 0;
        for (int operation = 0; operation < history.size() && reports < 2; operation++) {
            Shape shape = history.shape(operation);
            if (shape.argument() instanceof Watch watch) {
                reports += watch.lastRevision() > initial ? 2 : 0;
            } else if (shape.result() instanceof EtcdResponse response && response.revision() > initial) {
                reports += response.results().stream()
                                .anyMatch(each -> !each.keyValues().isEmpty())
                        ? 2
                        : 1;
            }
        }
        return reports >= 2
                ? Optional.empty()
                : Optional.of(NONE_SHOWN + "a run needs a write that takes effect, and another response or a watch"
                        + " event with its revision or a later one");
    }
}
