package dev.binnacle.spec.script;

import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.page.RunRecorder;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.trace.ForbiddenStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A run under construction: the single steps that a cluster has taken, up to its first violation. */
final class Trial {
    /**
     * A step that keeps its meaning when steps before it are removed.
     *
     * @param packet the message that it named when it was taken
     */
    record Move(int id, Step step, @Nullable Packet packet) {}

    private final ScriptedCluster cluster;
    private final List<Move> moves = new ArrayList<>();
    private int nextId;
    private @Nullable Throwable violation;

    /** @param isRecorded whether the model or a page is to follow the run, which takes time */
    Trial(ClusterSettings settings, boolean isRecorded) {
        this.cluster = new ScriptedCluster(settings, new RunRecorder(isRecorded));
    }

    /** Takes those of the moves that are still possible. */
    static Trial replay(ClusterSettings settings, List<Move> moves, boolean isRecorded) {
        Trial trial = new Trial(settings, isRecorded);
        for (Move move : moves) {
            Packet former = move.packet();
            trial.nextId = move.id();
            trial.tryStep(former == null ? move.step() : trial.stepForSuccessorOf(former, move.step()));
        }
        return trial;
    }

    /** Prefers the same message of the same step, then another one of that step, and then the newest of its kind. */
    private Step stepForSuccessorOf(Packet former, Step step) {
        Packet best = null;
        for (Packet packet : cluster.network().between(former.from(), former.to(), former.kind())) {

            if (best == null || best.origin() != former.origin() || packet.isSame(former)) {
                best = packet;
            }
        }
        return best == null ? step : cluster.network().stepFor(step.verb(), best);
    }

    /** Does nothing if the step is impossible, or the run has ended. */
    void tryStep(Step step) {
        if (violation != null || !cluster.obstacleTo(step).isEmpty()) {
            return;
        }
        Packet packet =
                step.verb().namesMessage() ? cluster.network().namedBy(step).orElseThrow() : null;
        cluster.network().setOrigin(nextId);
        moves.add(new Move(nextId++, step, packet));
        try {
            cluster.execute(step);
        } catch (RuntimeException | AssertionError e) {
            violation = e;
        }
    }

    ScriptedCluster cluster() {
        return cluster;
    }

    ClusterSettings settings() {
        return cluster.settings();
    }

    List<Move> moves() {
        return moves;
    }

    Optional<Throwable> violation() {
        return Optional.ofNullable(violation);
    }

    /** The name of the violated property; empty if all have held. */
    String property() {
        return violation == null ? "" : InvariantViolation.propertyOf(violation);
    }

    /** Only of a recorded run. */
    Optional<ForbiddenStep> forbiddenStep() {
        return ForbiddenStep.firstIn(cluster.recorder().trace(), id -> "m" + id);
    }

    Script script() {
        return Script.of(settings(), moves.stream().map(Move::step).toList());
    }
}
