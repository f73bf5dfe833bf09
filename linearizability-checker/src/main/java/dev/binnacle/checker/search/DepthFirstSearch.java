package dev.binnacle.checker.search;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.compiled.CompiledSpecification;
import dev.binnacle.checker.configuration.ConfigurationEncoding;
import dev.binnacle.checker.configuration.ConfigurationNode;
import dev.binnacle.checker.configuration.FailedStateCache;
import dev.binnacle.checker.configuration.Frontier;
import dev.binnacle.checker.configuration.SearchPath;
import dev.binnacle.checker.configuration.SearchPosition;
import dev.binnacle.checker.model.Effect;
import dev.binnacle.history.History;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The engine that looks for a single witness. It follows the most promising configuration from return to return and
 * backtracks to the latest choice point when it fails. It is strong when a witness exists and unknown operations could
 * be used in many ways. Memory is bounded: beyond a limit the oldest choice points are dropped; the search can then no
 * longer prove a violation and leaves that to {@link FrontierSearch}.
 */
final class DepthFirstSearch implements SearchEngine {
    private static final int EXPANSION_MAX = 1 << 10;
    /** After so many steps back without progress the conflict has an earlier cause; the search then backjumps. */
    private static final int STEPS_BACK_MAX = 1 << 10;

    private static final int BACKJUMP_MIN = 16;
    /** Events past the last backjump after which the next one is short again. */
    private static final int RECOVERY_EVENTS = 256;

    /** A return at which there may be alternatives to the configuration chosen. */
    private static final class ChoicePoint {
        final int event;
        final long[] configuration;
        final @Nullable SearchPath path;
        /** Alternatives not yet tried, the best one last; {@code null} until the search backtracks to this point. */
        @Nullable
        List<ConfigurationNode> alternatives;

        /** The configuration tried before the alternatives were computed. */
        long @Nullable [] firstTried;

        ChoicePoint(int event, long[] configuration, @Nullable SearchPath path) {
            this.event = event;
            this.configuration = configuration;
            this.path = path;
        }
    }

    private final CompiledPart part;
    private final CompiledSpecification specification;
    private final SearchContext context;
    private final ConfigurationEncoding encoding;
    private final SearchPosition position;
    private final Expander expander;
    private final Deque<ChoicePoint> choicePoints = new ArrayDeque<>();
    private final FailedStateCache failedStates;
    private final int choicePointsMax;

    private long[] configuration; // current configuration, modified in place
    private @Nullable SearchPath path;
    private int furthest;
    private boolean isComplete = true; // no choice point was dropped and no expansion truncated
    private int stepsBack; // since the furthest event last advanced
    private int backjumpSize = BACKJUMP_MIN; // choice points that the next backjump drops
    private int backjumpEvent; // furthest event at the last backjump

    DepthFirstSearch(SearchContext context) {
        this.context = context;
        this.part = context.part();
        this.specification = part.specification();
        this.encoding = context.encoding();
        this.position = new SearchPosition(part);
        this.expander = new Expander(context, position);
        this.failedStates = new FailedStateCache(encoding, context.reductions().dominance, part.events().length);
        this.configuration = encoding.initial(specification.initialState());
        long choicePointBytes = encoding.sizeBytes() + 96L;
        this.choicePointsMax =
                (int) Math.min(1 << 22, Math.max(1 << 10, context.budget().frontierBytesMax() / choicePointBytes));
    }

    @Override
    public int furthestEvent() {
        return furthest;
    }

    @Override
    public @Nullable SearchResult advance(int steps) {
        for (int step = 0; step < steps; step++) {
            if (position.isAtEnd()) {
                return new SearchResult.Linearizable(path);
            }
            if (context.budget().isExhausted()) {
                return null;
            }
            int event = position.event();
            boolean isPossible = true;
            if (!History.isReturn(event)) {
                call(History.operationOf(event));
            } else {
                isPossible = returnOperation(History.operationOf(event));
            }
            if (!isPossible && !backtrack()) {
                return isComplete
                        ? new SearchResult.Violation(furthest)
                        : new SearchResult.Undecided("depth-first search dropped choice points", furthest);
            }
        }
        return null;
    }

    private void call(int operation) {
        position.moveForward();
        int slot = part.slots().slotOf()[operation];
        if (slot >= 0
                && context.reductions().greedyObservations
                && part.effect(operation) == Effect.OBSERVES
                && specification.step(encoding.state(configuration), part.action(operation))
                        != CompiledSpecification.ILLEGAL) {
            encoding.setLinearized(configuration, slot);
            path = new SearchPath(path, operation);
        }
    }

    /** False if the operation cannot be linearized before its return in the current configuration. */
    private boolean returnOperation(int operation) {
        int slot = part.slots().slotOf()[operation];
        if (!encoding.isLinearized(configuration, slot)) {
            if (failedStates.contains(position.position(), configuration, position.observationSlots())) {
                return false;
            }
            if (encoding.isHidden(configuration, slot)) {
                if (context.lookahead().isLostByHiding(operation, configuration, position)) {
                    return chooseFromExpansion(operation);
                }
                addChoicePoint(configuration.clone());
                path = new SearchPath(path, SearchPath.hidden(operation));
            } else if (!linearizeNow(operation)) {
                return chooseFromExpansion(operation);
            }
        }
        encoding.freeSlot(configuration, slot);
        passReturn();
        return true;
    }

    /** Whether another operation could be linearized before the return of the operation in this slot. */
    private boolean hasAlternatives(int slot) {
        boolean observationsBranch = !context.reductions().greedyObservations && position.openCount() > 1;
        return observationsBranch
                || position.hasUnknownOperations()
                || encoding.hasUnlinearized(configuration, position.mutationSlots(), slot);
    }

    /** Linearizes the operation next, if that is legal and not known to fail. */
    private boolean linearizeNow(int operation) {
        int slot = part.slots().slotOf()[operation];
        int previousState = encoding.state(configuration);
        int next = specification.step(previousState, part.action(operation));
        if (next == CompiledSpecification.ILLEGAL) {
            return false;
        }
        boolean hasChoice = hasAlternatives(slot);
        boolean mayLoseState =
                next != previousState && context.lookahead().isNeverWrittenAgain(previousState, position);
        long[] before = hasChoice || mayLoseState ? configuration.clone() : configuration;
        encoding.setState(configuration, next);
        encoding.setLinearized(configuration, slot);
        if (mayLoseState && context.lookahead().isLostByLeaving(previousState, configuration, position)) {
            configuration = before;
            return false;
        }
        if (hasChoice) {
            addChoicePoint(before);
        }
        path = new SearchPath(path, operation);
        if (part.effect(operation) == Effect.OVERWRITES && context.reductions().hiddenWrites) {
            encoding.hideWrites(configuration, position.writeSlots());
        }
        if (next != previousState && context.reductions().greedyObservations) {
            path = expander.linearizeObservations(configuration, path);
        }
        return true;
    }

    /** Saves the configuration, so that its alternatives can be tried later. */
    private void addChoicePoint(long[] saved) {
        if (choicePoints.size() == choicePointsMax) {
            choicePoints.removeFirst();
            isComplete = false;
        }
        choicePoints.addLast(new ChoicePoint(position.position(), saved, path));
    }

    /** Takes the first successor found, which is one of the cheapest. The others are computed only if it fails. */
    private boolean chooseFromExpansion(int operation) {
        addChoicePoint(configuration.clone());
        ChoicePoint choicePoint = choicePoints.getLast();
        ConfigurationNode from = new ConfigurationNode(choicePoint.configuration, choicePoint.path, 0);
        List<ConfigurationNode> found =
                expander.expandToFirst(from, operation, EXPANSION_MAX).nodes();
        if (found.isEmpty()) {
            isComplete &= !expander.isTruncated();
            choicePoint.alternatives = List.of();
            return takeNextAlternative(choicePoint);
        }
        ConfigurationNode first = found.get(0);
        choicePoint.firstTried = first.configuration;
        configuration = first.configuration.clone();
        path = first.path;
        passReturn();
        return true;
    }

    /** All configurations after the return except the one already tried, the best one last. */
    private List<ConfigurationNode> remainingAlternatives(ChoicePoint choicePoint, int operation) {
        Frontier expanded = expander.expand(
                List.of(new ConfigurationNode(choicePoint.configuration, choicePoint.path, 0)),
                operation,
                EXPANSION_MAX);
        isComplete &= !expander.isTruncated();
        List<ConfigurationNode> alternatives = new ArrayList<>(expanded.nodes());
        alternatives.removeIf(alternative -> Arrays.equals(alternative.configuration, choicePoint.firstTried));
        alternatives.sort((one, other) -> one.cost != other.cost
                ? Integer.compare(other.cost, one.cost)
                : Integer.compare(encoding.hiddenCount(one.configuration), encoding.hiddenCount(other.configuration)));
        return alternatives;
    }

    private boolean takeNextAlternative(ChoicePoint choicePoint) {
        List<ConfigurationNode> alternatives = Objects.requireNonNull(choicePoint.alternatives);
        if (alternatives.isEmpty()) {
            furthest = Math.max(furthest, choicePoint.event);
            choicePoints.removeLast();
            failedStates.add(choicePoint.event, choicePoint.configuration);
            return false;
        }
        ConfigurationNode node = alternatives.removeLast();
        configuration = node.configuration.clone();
        path = node.path;
        passReturn();
        return true;
    }

    /** Moves past the return at the current position. */
    private void passReturn() {
        if (position.position() > furthest) {
            furthest = position.position();
            stepsBack = 0;
            backjumpSize = furthest > backjumpEvent + RECOVERY_EVENTS ? BACKJUMP_MIN : backjumpSize;
        }
        position.moveForward();
        ConfigurationNormalizer.normalize(context, position, configuration);
    }

    private boolean backtrack() {
        while (!choicePoints.isEmpty()) {
            if (++stepsBack > STEPS_BACK_MAX) {
                backjump();
            }
            ChoicePoint choicePoint = choicePoints.getLast();
            while (position.position() > choicePoint.event) {
                position.moveBackward();
            }
            if (choicePoint.alternatives == null) {
                choicePoint.alternatives = remainingAlternatives(choicePoint, History.operationOf(position.event()));
            }
            if (takeNextAlternative(choicePoint)) {
                return true;
            }
        }
        return false;
    }

    /** Drops the latest choice points but one, twice as many each time. */
    private void backjump() {
        stepsBack = 0;
        backjumpEvent = furthest;
        for (int count = 0; count < backjumpSize && choicePoints.size() > 1; count++) {
            choicePoints.removeLast();
            isComplete = false;
        }
        backjumpSize = Math.min(backjumpSize * 2, 1 << 20);
    }
}
