package dev.binnacle.spec.script;

import dev.binnacle.spec.script.Trial.Move;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Removes steps from a run while it keeps failing in the same way (delta debugging). */
final class ScriptShrinker {
    private static final List<String> SIMPLER_SETTINGS =
            List.of("pre-vote=no", "check-quorum=no", "leases=no", "batches=yes");
    private static final int RUN_COUNT_MAX = 6_000;

    /** A run that the model follows takes as long as so many others. */
    private static final int COST_OF_RECORDING = 4;

    private final Predicate<Trial> fails;
    private final boolean isRecorded;
    private Trial smallest;
    private int runCount;

    private ScriptShrinker(Trial failing, boolean isRecorded, Predicate<Trial> fails) {
        this.smallest = failing;
        this.isRecorded = isRecorded;
        this.fails = fails;
    }

    /** @param failing violates a property, or is recorded and has a forbidden step */
    static Trial shrink(Trial failing) {
        return failing.violation().isPresent()
                ? shrink(failing, false, trial -> trial.property().equals(failing.property()))
                : shrink(failing, true, trial -> trial.rule().equals(failing.rule()));
    }

    /** Makes one pass over a recorded run with a forbidden step. */
    static Trial shrinkQuickly(Trial failing) {
        var shrinker = new ScriptShrinker(failing, true, trial -> trial.rule().equals(failing.rule()));
        shrinker.removeRanges();
        return shrinker.smallest;
    }

    static Trial shrink(Trial failing, boolean isRecorded, Predicate<Trial> fails) {
        var shrinker = new ScriptShrinker(failing, isRecorded, fails);
        int sizeBefore;
        do {
            sizeBefore = shrinker.size();
            shrinker.removeFeatures();
            shrinker.removeRanges();
            if (shrinker.size() == sizeBefore) {
                shrinker.removePairs();
            }
        } while (shrinker.size() < sizeBefore);
        return shrinker.smallest;
    }

    private int size() {
        return smallest.moves().size();
    }

    private void removeFeatures() {
        SIMPLER_SETTINGS.forEach(setting -> tryRun(smallest.settings().with(setting), smallest.moves()));
        for (int count = 3; count < smallest.settings().voterCount(); count++) {
            tryRun(smallest.settings().with("voters=" + count), smallest.moves());
        }
        for (Step.Verb verb : Step.Verb.values()) {
            tryWithout(move -> move.step().verb() == verb);
        }
        IntStream.rangeClosed(1, Step.MEMBER_COUNT_MAX)
                .forEach(number -> tryWithout(move -> move.step().members().contains(number)));
        tryRun(
                smallest.settings(),
                smallest.moves().stream().map(ScriptShrinker::withoutRepetition).toList());
    }

    private static Move withoutRepetition(Move move) {
        Step step = move.step();
        return step.verb() == Step.Verb.REPEAT
                ? new Move(move.id(), new Step(Step.Verb.DELIVER, step.members(), step.words()), move.packet())
                : move;
    }

    private void removeRanges() {
        for (int length = size() / 2; length >= 1; length /= 2) {
            for (int end = size(); end > 0; end = Math.min(end - length, size())) {
                int firstId = smallest.moves().get(Math.max(0, end - length)).id();
                int lastId = smallest.moves().get(end - 1).id();
                tryWithout(move -> move.id() >= firstId && move.id() <= lastId);
            }
        }
    }

    /** Two steps may be needless only together, such as one more term on each of two members. */
    private void removePairs() {
        for (int i = 0; i < size(); i++) {
            for (int j = i + 1; j < size(); j++) {
                int oneId = smallest.moves().get(i).id();
                int otherId = smallest.moves().get(j).id();
                tryWithout(move -> move.id() == oneId || move.id() == otherId);
            }
        }
    }

    private void tryWithout(Predicate<Move> isRemoved) {
        List<Move> rest = new ArrayList<>(smallest.moves());
        if (rest.removeIf(isRemoved)) {
            tryRun(smallest.settings(), rest);
        }
    }

    private void tryRun(ClusterSettings settings, List<Move> moves) {
        if (runCount < RUN_COUNT_MAX && smallest.cluster().raft().allows(settings.voterCount())) {
            runCount += isRecorded ? COST_OF_RECORDING : 1;
            Trial candidate = Trial.replay(smallest.cluster().raft(), settings, moves, isRecorded);
            smallest = fails.test(candidate) ? candidate : smallest;
        }
    }
}
