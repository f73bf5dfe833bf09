package dev.binnacle.spec.script;

import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.page.RunEvent;
import dev.binnacle.spec.page.RunRecorder;
import dev.binnacle.spec.script.ScriptedNetwork.Packet;
import dev.binnacle.spec.trace.ForbiddenStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A run under construction: the single steps that a cluster has taken, up to its first violation. */
final class Trial {
    /**
     * A step that keeps its meaning when steps before it are removed.
     *
     * @param packet the message that it named when it was taken
     */
    record Move(int id, Step step, @Nullable Packet packet) {}

    private static final int DELIVERIES_PER_MOVE_MAX = 10;

    private final DrivenCluster cluster;
    private final List<Move> moves = new ArrayList<>();
    private final List<Integer> firstEvents = new ArrayList<>(); // of each move
    private Optional<ForbiddenStep> forbidden = Optional.empty();
    private int judgedMoveCount = -1;
    private int nextId;
    private @Nullable Throwable violation;

    /** @param isRecorded whether the model or a page is to follow the run, which takes time */
    Trial(DrivenRaft raft, ClusterSettings settings, boolean isRecorded) {
        this.cluster = raft.start(settings, new RunRecorder(isRecorded));
    }

    /** Takes those of the moves that are still possible. */
    static Trial replay(DrivenRaft raft, ClusterSettings settings, List<Move> moves, boolean isRecorded) {
        Trial trial = new Trial(raft, settings, isRecorded);
        for (Move move : moves) {
            trial.nextId = move.id();
            trial.tryAgain(move);
        }
        return trial;
    }

    /** Takes the move of another run, if it is possible. */
    void tryAgain(Move move) {
        Packet former = move.packet();
        tryStep(former == null ? move.step() : stepForSuccessorOf(former, move.step()));
    }

    /**
     * The same run once more, and recorded.
     *
     * @throws AdapterException if it differs
     */
    Trial repeated() {
        Trial again = replay(cluster.raft(), settings(), moves, true);
        List<String> first = cluster.recorder().trace();
        List<String> second = again.cluster.recorder().trace();
        for (int line = 0; line < first.size(); line++) {
            requireSame(first.get(line), line < second.size() ? second.get(line) : "nothing");
        }
        requireSame(
                violation == null ? "no violation" : property(),
                again.violation == null ? "no violation" : again.property());
        return again;
    }

    private static void requireSame(String first, String second) {
        if (!first.equals(second)) {
            throw new AdapterException(
                    "the adapter is not deterministic: the same steps gave '" + first + "', and then '" + second
                            + "'. Look for a real clock, random numbers, threads, or state that outlasts the line 'cluster'.");
        }
    }

    /** This run, recorded, with one more voter whose messages all arrive at once. */
    Trial withFurtherVoter() {
        int added = settings().voterCount() + 1;
        var larger = new Trial(cluster.raft(), settings().with("voters=" + added), true);
        ScriptedNetwork network = larger.cluster.network();
        for (Move move : moves) {
            larger.tryAgain(move);
            for (int count = 0; count < DELIVERIES_PER_MOVE_MAX; count++) {
                network.packets().stream()
                        .filter(packet -> packet.from() == added || packet.to() == added)
                        .findFirst()
                        .ifPresent(packet -> larger.tryStep(network.stepFor(Step.Verb.DELIVER, packet)));
            }
        }
        return larger;
    }

    /** The start of this recorded run, which ends with its forbidden step. */
    Trial upToForbiddenStep() {
        List<RunEvent> events = cluster.recorder().events();
        int event = IntStream.range(0, events.size())
                .filter(position -> events.get(position).isTraced())
                .skip(forbiddenStep().orElseThrow().line())
                .findFirst()
                .orElseThrow();
        int count = (int) firstEvents.stream().filter(first -> first <= event).count();
        Trial start = replay(cluster.raft(), settings(), moves.subList(0, count), true);
        return start.rule().equals(rule()) ? start : this;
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
        firstEvents.add(cluster.recorder().events().size());
        moves.add(new Move(nextId++, step, packet));
        try {
            cluster.execute(step);
        } catch (AdapterException e) {
            throw e;
        } catch (RuntimeException | AssertionError e) {
            violation = e;
        }
    }

    DrivenCluster cluster() {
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
        if (judgedMoveCount != moves.size()) {
            judgedMoveCount = moves.size();
            forbidden = cluster.forbiddenStep();
        }
        return forbidden;
    }

    /** The rule that this recorded run breaks first, or else the property that it violates; empty if there is none. */
    String rule() {
        return forbiddenStep().map(ForbiddenStep::rule).orElseGet(this::property);
    }

    Script script() {
        return Script.of(settings(), moves.stream().map(Move::step).toList());
    }
}
