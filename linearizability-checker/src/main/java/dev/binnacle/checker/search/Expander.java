package dev.binnacle.checker.search;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.compiled.CompiledSpecification;
import dev.binnacle.checker.compiled.GuardedSpecification;
import dev.binnacle.checker.compiled.StateLiveness;
import dev.binnacle.checker.compiled.UnknownOperationClasses;
import dev.binnacle.checker.configuration.ConfigurationEncoding;
import dev.binnacle.checker.configuration.ConfigurationNode;
import dev.binnacle.checker.configuration.Frontier;
import dev.binnacle.checker.configuration.SearchPath;
import dev.binnacle.checker.configuration.SearchPosition;
import dev.binnacle.checker.model.Effect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The step that both engines share. Given configurations before the return of an operation, it computes those in which
 * that operation is linearized, by linearizing open and unknown operations before it where necessary. It works just in
 * time (Lowe 2016): a branch ends as soon as the returning operation is linearized.
 *
 * <p>{@link Reduction} explains why each shortcut is sound. One case is subtle: a hidden write may simply return, but
 * linearizing it at its return must be explored as well, because a later operation may still read its value.
 */
final class Expander {
    private final CompiledPart part;
    private final CompiledSpecification specification;
    private final @Nullable GuardedSpecification<?> guarded;
    private final StateLiveness liveness;
    private final ConfigurationEncoding encoding;
    private final LookaheadPruning lookahead;
    private final Reductions reductions;
    private final SearchPosition position;
    private final Budget budget;

    private final Frontier visited;
    private final Frontier results;
    private final List<ArrayDeque<ConfigurationNode>> queues = new ArrayList<>(); // by cost, cheapest first
    private int[] triedStamps; // by action: the stamp of the last node that tried it
    private final int[] requiredStamps; // by state: the stamp of the last node in which an operation requires it
    private int stamp;
    private boolean isAnyOtherStateRequired; // an operation requires any state but the current one
    private int returningOperation; // the operation whose return is processed
    private boolean isTruncated;

    Expander(SearchContext context, SearchPosition position) {
        this.part = context.part();
        this.specification = part.specification();
        this.guarded = specification instanceof GuardedSpecification<?> each ? each : null;
        this.liveness = context.part().liveness();
        this.encoding = context.encoding();
        this.lookahead = context.lookahead();
        this.reductions = context.reductions();
        this.budget = context.budget();
        this.position = position;
        this.visited = new Frontier(encoding, reductions.dominance);
        this.results = new Frontier(encoding, reductions.dominance);
        this.triedStamps = new int[specification.actionCount()];
        this.requiredStamps = new int[guarded == null ? 0 : specification.stateCount()];
    }

    /** Whether the limit or the budget cut the last expansion short. A missing configuration then proves nothing. */
    boolean isTruncated() {
        return isTruncated;
    }

    /**
     * The configurations after the return of {@code operation}; the position must be at that return. Visits about
     * {@code limit} configurations at most.
     */
    Frontier expand(List<ConfigurationNode> from, int operation, int limit) {
        return expand(from, operation, limit, Integer.MAX_VALUE);
    }

    /** Like {@link #expand} from one configuration, but stops at the first result. */
    Frontier expandToFirst(ConfigurationNode from, int operation, int limit) {
        return expand(List.of(from), operation, limit, 1);
    }

    private Frontier expand(List<ConfigurationNode> from, int operation, int limit, int resultsMax) {
        visited.clear();
        results.clear();
        returningOperation = operation;
        isTruncated = false;
        int slot = part.slots().slotOf()[operation];
        for (ConfigurationNode node : from) {
            boolean isLinearized = encoding.isLinearized(node.configuration, slot);
            if (isLinearized) {
                addResult(node.configuration, node.path, node.cost);
            } else {
                addResultIfHidden(node.configuration, node.path, node.cost);
            }
            if (!isLinearized) {
                enqueue(new ConfigurationNode(node.configuration, node.path, node.cost));
            }
        }
        for (int cost = 0; cost < queues.size(); cost++) {
            ArrayDeque<ConfigurationNode> queue = queues.get(cost);
            for (ConfigurationNode node = queue.poll(); node != null; node = queue.poll()) {
                if (results.size() >= resultsMax) {
                    queue.clear();
                } else if (visited.size() > limit || budget.isExhausted()) {
                    isTruncated = true;
                    queue.clear();
                } else if (!node.isDominated) {
                    expand(node);
                }
            }
        }
        return results;
    }

    private void enqueue(ConfigurationNode node) {
        if (visited.add(node, position.observationSlots())) {
            while (queues.size() <= node.cost) {
                queues.add(new ArrayDeque<>());
            }
            queues.get(node.cost).add(node);
        }
    }

    private void addResultIfHidden(long[] configuration, @Nullable SearchPath path, int cost) {
        if (encoding.isHidden(configuration, part.slots().slotOf()[returningOperation])
                && !lookahead.isLostByHiding(returningOperation, configuration, position)) {
            addResult(configuration, new SearchPath(path, SearchPath.hidden(returningOperation)), cost);
        }
    }

    private void addResult(long[] configuration, @Nullable SearchPath path, int cost) {
        long[] configurationAfter = configuration.clone();
        encoding.freeSlot(configurationAfter, part.slots().slotOf()[returningOperation]);
        results.add(new ConfigurationNode(configurationAfter, path, cost), position.observationSlots());
    }

    private void expand(ConfigurationNode node) {
        int state = encoding.state(node.configuration);
        nextStamp();
        if (guarded != null) {
            markRequired(guarded, node.configuration, state);
        }
        for (int index = 0; index < position.openCount(); index++) {
            tryOpen(node, state, position.openOperation(index));
        }
        for (int index = 0; index < position.liveClassCount(); index++) {
            tryUnknown(node, state, position.liveClass(index));
        }
        if (isAnyOtherStateRequired && reductions.deadStates) {
            tryUnobservedWrite(node);
        }
    }

    private void nextStamp() {
        stamp++;
        isAnyOtherStateRequired = false;
    }

    private void markRequired(GuardedSpecification<?> guardedSpecification, long[] configuration, int state) {
        for (int index = 0; index < position.openCount(); index++) {
            int operation = position.openOperation(index);
            if (!encoding.isLinearized(configuration, part.slots().slotOf()[operation])) {
                markRequired(guardedSpecification, part.action(operation), state);
            }
        }
        for (int index = 0; index < position.liveClassCount(); index++) {
            markRequired(guardedSpecification, part.unknownClasses().actions()[position.liveClass(index)], state);
        }
    }

    private void markRequired(GuardedSpecification<?> guardedSpecification, int action, int state) {
        int guard = guardedSpecification.guard(action);
        if (guard == GuardedSpecification.ALWAYS) {
            return;
        }
        if (!guardedSpecification.isGuardNegated(action)) {
            requiredStamps[guard] = stamp;
        } else if (guard == state) {
            isAnyOtherStateRequired = true;
        }
    }

    private void tryOpen(ConfigurationNode node, int state, int operation) {
        int slot = part.slots().slotOf()[operation];
        int action = part.action(operation);
        Effect effect = specification.effect(action);
        if (encoding.isLinearized(node.configuration, slot)
                || (effect == Effect.OBSERVES && reductions.greedyObservations)) {
            return;
        }
        if (reductions.equalActions) {
            if (triedStamps[action] == stamp) {
                return;
            }
            triedStamps[action] = stamp;
        }
        int next = step(state, action);
        if (next == CompiledSpecification.ILLEGAL
                || (effect == Effect.OVERWRITES && operation != returningOperation && !isRequired(next))) {
            return;
        }
        long[] configuration = node.configuration.clone();
        encoding.setLinearized(configuration, slot);
        addSuccessor(node, configuration, new SearchPath(node.path, operation), new StateChange(effect, next, 0));
    }

    private record StateChange(Effect effect, int next, int cost) {}

    private void tryUnknown(ConfigurationNode node, int state, int unknownClass) {
        int counter = part.unknownClasses().counterOf()[unknownClass];
        int used = encoding.usedCount(node.configuration, counter);
        int action = part.unknownClasses().actions()[unknownClass];
        if (used >= position.available(counter) || (reductions.equalActions && triedStamps[action] == stamp)) {
            return;
        }
        int next = step(state, action);
        Effect effect = specification.effect(action);
        if (next == CompiledSpecification.ILLEGAL
                || next == state
                || (effect == Effect.OVERWRITES && !isRequired(next))) {
            return;
        }
        long[] configuration = node.configuration.clone();
        encoding.addUsed(configuration, counter, 1);
        int operation = part.unknownClasses().members()[unknownClass][used];
        addSuccessor(node, configuration, new SearchPath(node.path, operation), new StateChange(effect, next, 1));
    }

    private void tryUnobservedWrite(ConfigurationNode node) {
        int counter = UnknownOperationClasses.UNOBSERVED_COUNTER;
        if (part.unknownClasses().counterCount() > 0
                && encoding.usedCount(node.configuration, counter) < position.available(counter)) {
            long[] configuration = node.configuration.clone();
            encoding.addUsed(configuration, counter, 1);
            SearchPath path = new SearchPath(node.path, SearchPath.unobserved(position.position()));
            addSuccessor(
                    node, configuration, path, new StateChange(Effect.OVERWRITES, CompiledSpecification.UNOBSERVED, 1));
        }
    }

    private int step(int state, int action) {
        int next = specification.step(state, action);
        // Liveness up to this return, not after it: the returning operation may
        // be the last one that requires the state.
        return next != CompiledSpecification.ILLEGAL && liveness.isDead(next, position.position() - 1)
                ? CompiledSpecification.UNOBSERVED
                : next;
    }

    /** For guarded specifications; for others {@link #addSuccessor} checks afterwards. */
    private boolean isRequired(int next) {
        return !reductions.writesOnDemand
                || guarded == null
                || isAnyOtherStateRequired
                || requiredStamps[next] == stamp;
    }

    private void addSuccessor(ConfigurationNode node, long[] configuration, SearchPath path, StateChange change) {
        encoding.setState(configuration, change.next);
        if (change.effect == Effect.OVERWRITES && reductions.hiddenWrites) {
            encoding.hideWrites(configuration, position.writeSlots());
        }
        int previousState = encoding.state(node.configuration);
        if (previousState != change.next && lookahead.isLostByLeaving(previousState, configuration, position)) {
            return;
        }
        SearchPath extended = reductions.greedyObservations ? linearizeObservations(configuration, path) : path;
        int returningSlot = part.slots().slotOf()[returningOperation];
        boolean isReturnLinearized = encoding.isLinearized(configuration, returningSlot);
        boolean isBlind = change.effect == Effect.OVERWRITES && reductions.writesOnDemand && guarded == null;
        if (isBlind && !isReturnLinearized && extended == path && !canChangeState(configuration)) {
            return;
        }
        int cost = node.cost + change.cost;
        if (isReturnLinearized) {
            addResult(configuration, extended, cost);
        } else {
            addResultIfHidden(configuration, extended, cost);
            enqueue(new ConfigurationNode(configuration, extended, cost));
        }
    }

    /** Linearizes every open observation that is legal in the current state. */
    SearchPath linearizeObservations(long[] configuration, SearchPath path) {
        int state = encoding.state(configuration);
        SearchPath extended = path;
        for (int index = 0; index < position.openCount(); index++) {
            int operation = position.openOperation(index);
            int action = part.action(operation);
            int slot = part.slots().slotOf()[operation];
            if (specification.effect(action) == Effect.OBSERVES
                    && !encoding.isLinearized(configuration, slot)
                    && specification.step(state, action) != CompiledSpecification.ILLEGAL) {
                encoding.setLinearized(configuration, slot);
                extended = new SearchPath(extended, operation);
            }
        }
        return extended;
    }

    private boolean canChangeState(long[] configuration) {
        int state = encoding.state(configuration);
        for (int index = 0; index < position.openCount(); index++) {
            int operation = position.openOperation(index);
            if (part.effect(operation) != Effect.OVERWRITES
                    && !encoding.isLinearized(configuration, part.slots().slotOf()[operation])
                    && specification.step(state, part.action(operation)) != CompiledSpecification.ILLEGAL) {
                return true;
            }
        }
        for (int index = 0; index < position.liveClassCount(); index++) {
            int action = part.unknownClasses().actions()[position.liveClass(index)];
            if (specification.effect(action) != Effect.OVERWRITES
                    && specification.step(state, action) != CompiledSpecification.ILLEGAL) {
                return true;
            }
        }
        return false;
    }
}
