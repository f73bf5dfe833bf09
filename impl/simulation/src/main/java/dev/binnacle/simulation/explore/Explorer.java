package dev.binnacle.simulation.explore;

import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.script.Script;
import dev.binnacle.spec.script.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs every schedule of the production core within bounds, breadth first, so that the first violation found has the
 * fewest steps. States are compared by {@link StateFingerprint}.
 */
public final class Explorer {
    private static final int PROGRESS_EVERY = 20_000;

    private final ExplorationBounds bounds;
    private final int stateCountMax;
    private final Consumer<String> progress;
    private final Set<Long> seen = new HashSet<>();
    private final Deque<ExplorationNode> frontier = new ArrayDeque<>();
    private long generatedCount;

    /** A state, represented by its predecessor and the step from there. */
    private record ExplorationNode(
            @Nullable ExplorationNode previous, @Nullable Step step, int depth) {}

    /**
     * The result of an exploration.
     *
     * @param isComplete whether every schedule within the bounds was covered
     * @param violatedProperty empty if every property held
     * @param script the schedule that violates it
     */
    public record ExplorationResult(
            long stateCount,
            long generatedCount,
            int depth,
            boolean isComplete,
            String violatedProperty,
            Optional<Script> script) {}

    private Explorer(ExplorationBounds bounds, int stateCountMax, Consumer<String> progress) {
        this.bounds = bounds;
        this.stateCountMax = stateCountMax;
        this.progress = progress;
    }

    public static ExplorationResult explore(ExplorationBounds bounds, int stateCountMax, Consumer<String> progress) {
        return new Explorer(bounds, stateCountMax, progress).explore();
    }

    /** Returns the violated property, or an empty text. */
    public static String explore(String bounds, int stateCountMax) {
        return explore(ExplorationBounds.parse(bounds), stateCountMax, line -> {})
                .violatedProperty();
    }

    private ExplorationResult explore() {
        ExplorationNode root = new ExplorationNode(null, null, 0);
        seen.add(new ExploredCluster(bounds).stateHash());
        frontier.add(root);
        int depth = 0;
        while (!frontier.isEmpty() && seen.size() < stateCountMax) {
            ExplorationNode node = frontier.remove();
            depth = node.depth();
            for (Step nextStep : clusterAt(node).enabledSteps()) {
                ExplorationNode next = new ExplorationNode(node, nextStep, node.depth() + 1);
                ExplorationResult broken = visit(next);
                if (broken != null) {
                    return broken;
                }
            }
        }
        return new ExplorationResult(seen.size(), generatedCount, depth, frontier.isEmpty(), "", Optional.empty());
    }

    private @Nullable ExplorationResult visit(ExplorationNode next) {
        generatedCount++;
        try {
            if (seen.add(clusterAt(next).stateHash())) {
                frontier.add(next);
                report(next);
            }
            return null;
        } catch (RuntimeException | AssertionError broken) {

            String property = InvariantViolation.propertyOf(broken);
            Optional<Script> script = Optional.of(ExploredCluster.scriptOf(bounds, pathTo(next)));
            return new ExplorationResult(seen.size(), generatedCount, next.depth(), false, property, script);
        }
    }

    private void report(ExplorationNode next) {
        if (seen.size() % PROGRESS_EVERY == 0) {
            progress.accept(
                    seen.size() + " states, depth " + next.depth() + ", " + frontier.size() + " to continue from");
        }
    }

    private ExploredCluster clusterAt(ExplorationNode node) {
        ExploredCluster cluster = new ExploredCluster(bounds);
        pathTo(node).forEach(cluster::execute);
        return cluster;
    }

    private static List<Step> pathTo(ExplorationNode node) {
        List<Step> path = new ArrayList<>();
        for (ExplorationNode current = node; current != null; current = current.previous()) {
            Step nextStep = current.step();
            if (nextStep != null) {
                path.add(nextStep);
            }
        }
        Collections.reverse(path);
        return path;
    }
}
