package dev.binnacle.checker.search;

import dev.binnacle.checker.compiled.CompiledPart;
import dev.binnacle.checker.compiled.CompiledSpecification;
import dev.binnacle.checker.configuration.ConfigurationEncoding;
import dev.binnacle.checker.configuration.ConfigurationNode;
import dev.binnacle.checker.configuration.Frontier;
import dev.binnacle.checker.configuration.SearchPath;
import dev.binnacle.checker.configuration.SearchPosition;
import dev.binnacle.checker.model.Effect;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The engine that proves violations. It carries all relevant configurations from event to event. If there are too many,
 * it continues with the best of them (a beam); any survivor is a witness. If the beam dies, it returns to an earlier
 * frontier and retries with a wider beam, further back each time, at last to the latest complete frontier. Only a
 * frontier from which no configuration was ever dropped proves a violation by becoming empty. Memory depends on the
 * number of configurations, not on the length of the history.
 */
final class FrontierSearch implements SearchEngine {
    private static final int BEAM_MIN = 64;
    private static final int BEAM_GROWTH = 4;
    /** Snapshots are kept at distances of this many events, twice as many, four times as many, and so on. */
    private static final int SNAPSHOT_EVENTS = 16;

    private static final int SNAPSHOTS = 20;
    /** Events past the last failure after which the beam is narrow again. */
    private static final int RECOVERY_EVENTS = 128;

    /** A frontier to return to. */
    private record FrontierSnapshot(int event, List<ConfigurationNode> frontier, boolean isComplete) {}

    private final SearchContext context;
    private final CompiledPart part;
    private final ConfigurationEncoding encoding;
    private final int beamMax;
    private final Comparator<ConfigurationNode> bestFirst;
    private final SearchPosition position;
    private final Expander expander;
    private final @Nullable FrontierSnapshot[] snapshots = new @Nullable FrontierSnapshot[SNAPSHOTS]; // by distance
    private FrontierSnapshot lastComplete; // the latest frontier from which nothing was dropped
    private List<ConfigurationNode> frontier;
    private boolean isComplete = true;
    private int beam;
    private int attempts; // since the last failure
    private int failureEvent = -1; // the furthest event at which a narrowed frontier became empty
    private int furthest;

    FrontierSearch(SearchContext context) {
        this.context = context;
        this.part = context.part();
        this.encoding = context.encoding();
        this.position = new SearchPosition(part);
        this.expander = new Expander(context, position);
        this.frontier = List.of(
                new ConfigurationNode(encoding.initial(part.specification().initialState()), null, 0));
        this.lastComplete = new FrontierSnapshot(0, frontier, true);
        long nodes = context.budget().frontierBytesMax() / (4L * (encoding.sizeBytes() + 80L));
        this.beamMax = (int) Math.min(1 << 24, Math.max(BEAM_MIN, nodes));
        this.beam = context.reductions().beam ? BEAM_MIN : beamMax;
        this.bestFirst = Comparator.comparingInt(this::penalty);
    }

    /**
     * Used unknown operations cannot be used again; hidden writes and linearized observations are temporary advantages.
     */
    private int penalty(ConfigurationNode node) {
        return 4 * node.cost
                - 4 * encoding.hiddenCount(node.configuration)
                - encoding.linearizedCount(node.configuration, position.observationSlots());
    }

    @Override
    public int furthestEvent() {
        return furthest;
    }

    @Override
    public @Nullable SearchResult advance(int steps) {
        for (int step = 0; step < steps; step++) {
            if (position.isAtEnd() && !frontier.isEmpty()) { // it is empty if time ran out in the last step
                return new SearchResult.Linearizable(frontier.get(0).path);
            }
            if (context.budget().isExhausted()) {
                return null;
            }
            int event = position.event();
            if (!History.isReturn(event)) {
                call(History.operationOf(event));
                continue;
            }
            step += frontier.size();
            returnOperation(History.operationOf(event));
            if (frontier.isEmpty() && !context.budget().isExhausted()) {
                if (isComplete) {
                    return new SearchResult.Violation(position.position() - 1);
                }
                if (!backtrack()) {
                    return new SearchResult.Undecided("more configurations than memory allows", furthest);
                }
            }
        }
        return null;
    }

    private void call(int operation) {
        position.moveForward();
        int slot = part.slots().slotOf()[operation];
        if (slot < 0 || part.effect(operation) != Effect.OBSERVES || !context.reductions().greedyObservations) {
            return;
        }
        int action = part.action(operation);
        List<ConfigurationNode> after = new ArrayList<>(frontier.size());
        for (ConfigurationNode node : frontier) {
            if (part.specification().step(encoding.state(node.configuration), action)
                    == CompiledSpecification.ILLEGAL) {
                after.add(node);
            } else {
                long[] configuration = node.configuration.clone();
                encoding.setLinearized(configuration, slot);
                after.add(new ConfigurationNode(configuration, new SearchPath(node.path, operation), node.cost));
            }
        }
        frontier = after;
    }

    private void returnOperation(int operation) {
        int event = position.position();
        saveSnapshot(event);
        Frontier expanded = expander.expand(frontier, operation, (int) Math.min(beamMax, 16L * beam));
        List<ConfigurationNode> after = expanded.nodes();
        boolean isTruncated = expander.isTruncated() || after.size() > beam;
        if (isTruncated && isComplete) {
            lastComplete = new FrontierSnapshot(event, frontier, true);
            isComplete = false;
        }
        furthest = Math.max(furthest, event);
        position.moveForward();
        if (!part.liveness().isAlwaysLive()) {
            after = normalized(after);
        }
        if (after.size() > beam) {
            after.sort(bestFirst);
            after = new ArrayList<>(after.subList(0, beam));
        }
        frontier = after;
        if (event > failureEvent + RECOVERY_EVENTS && attempts > 0) {
            attempts = 0;
            beam = BEAM_MIN;
        }
    }

    private void saveSnapshot(int event) {
        int round = event / SNAPSHOT_EVENTS;
        for (int level = 0; level < SNAPSHOTS && round % (1 << level) == 0; level++) {
            FrontierSnapshot last = snapshots[level];
            if (last == null || last.event / SNAPSHOT_EVENTS != round) {
                snapshots[level] = new FrontierSnapshot(event, frontier, isComplete);
            }
        }
    }

    private List<ConfigurationNode> normalized(List<ConfigurationNode> nodes) {
        Frontier merged = new Frontier(encoding, context.reductions().dominance);
        for (ConfigurationNode node : nodes) {
            ConfigurationNormalizer.normalize(context, position, node.configuration);
            node.isDominated = false;
            merged.add(node, position.observationSlots());
        }
        return merged.nodes();
    }

    /** Returns to an earlier frontier with a wider beam. False if the beam cannot grow further. */
    private boolean backtrack() {
        int event = position.position();
        if (event > failureEvent + RECOVERY_EVENTS) {
            attempts = 0;
        }
        failureEvent = Math.max(failureEvent, event);
        FrontierSnapshot target = attempts < SNAPSHOTS ? snapshots[attempts] : lastComplete;
        attempts++;
        if (target == null || target.event <= lastComplete.event) {
            if (beam >= beamMax) {
                return false;
            }
            target = lastComplete;
        }
        beam = (int) Math.min(beamMax, (long) beam * BEAM_GROWTH);
        frontier = target.frontier;
        isComplete = target.isComplete;
        while (position.position() > target.event) {
            position.moveBackward();
        }
        for (int level = 0; level < SNAPSHOTS; level++) {
            FrontierSnapshot snapshot = snapshots[level];
            if (snapshot != null && snapshot.event > target.event) {
                snapshots[level] = null;
            }
        }
        return true;
    }
}
