package dev.binnacle.spec.script;

import dev.binnacle.spec.script.Step.Verb;
import dev.binnacle.spec.script.Trial.Move;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The further runs that look for the harm of a lead, which is a run that ends with a forbidden step. */
final class Variations {
    private static final int POSTPONED_COUNT_MAX = 4;
    private static final int READ_COUNT_MAX = 2;
    private static final int SUCCESSION_COUNT = 6;

    private final Trial lead;
    private final List<Move> moves;
    private final SplittableRandom random;
    private final Set<String> knownStalls;

    /** @param knownStalls for which a recovery may give up early */
    Variations(Trial lead, SplittableRandom random, Set<String> knownStalls) {
        this.lead = lead;
        this.moves = lead.moves();
        this.random = random;
        this.knownStalls = knownStalls;
    }

    /** Harm may follow the forbidden step, or may need something to happen among the other members before it. */
    Trial randomRun() {
        int cut = Math.max(0, moves.size() - (random.nextBoolean() ? 0 : 1 + random.nextInt(POSTPONED_COUNT_MAX)));
        Trial trial = upTo(cut);
        List<Move> postponed = moves.subList(cut, moves.size());
        if (!postponed.isEmpty()) {
            new RandomWalk(trial, random).walkWithout(postponed, RunSearch.STEPS_PER_RUN / 5);
            postponed.forEach(trial::tryAgain);
        }
        return new RandomWalk(trial, random).walk(RunSearch.STEPS_PER_RUN / 2);
    }

    /** The faults stop right after the forbidden step. */
    Trial recoveryAfterStep() {
        return recovered(upTo(moves.size()));
    }

    /** The same recovery as that of this stuck run, but right before the forbidden step. */
    Trial recoveryBeforeStep(Trial stuck) {
        Trial trial = upTo(Math.max(0, moves.size() - 1));
        trial.tryAgain(stuck.moves().getLast());
        return trial;
    }

    /** The runs that try the usual ways in which a forbidden step leads to a violation. */
    List<Supplier<Trial>> plannedRuns() {
        List<Supplier<Trial>> runs = new ArrayList<>();
        if (!moves.isEmpty() && !lead.hasEnded()) {
            IntStream reads = IntStream.iterate(moves.size() - 1, index -> index >= 0, index -> index - 1)
                    .filter(index -> moves.get(index).step().verb() == Verb.READ)
                    .limit(READ_COUNT_MAX);
            IntStream.concat(reads, IntStream.of(moves.size() - 1, Math.max(0, moves.size() - 2)))
                    .distinct()
                    .forEach(cut -> runs.add(() -> recovered(withWriteAt(cut))));
            IntStream.range(0, SUCCESSION_COUNT).forEach(count -> runs.add(() -> recovered(withSuccessors(count))));
        }
        return runs;
    }

    /** Lets the faults of the run stop, first for a random majority. */
    Trial recovered(Trial trial) {
        List<Integer> majority = new Leadership(trial, random).majorityAvoiding(Set.of());
        trial.tryStep(Recovery.stepFor(trial.settings(), majority));
        return trial;
    }

    /** Before the last moves, the other members elect a leader and write. A wrongly confirmed read is then stale. */
    private Trial withWriteAt(int cut) {
        Trial trial = upTo(cut);
        List<Move> postponed = moves.subList(cut, moves.size());
        Set<Integer> actors = new HashSet<>();
        postponed.forEach(move -> actors.add(move.step().actor()));
        var leadership = new Leadership(trial, random);
        List<Integer> others = leadership.majorityAvoiding(actors);
        leadership.write(others.contains(culprit()) ? leadership.majorityAvoiding(Set.of(culprit())) : others);
        trial.takeAsNewMoves(postponed);
        return trial;
    }

    /** Some members hear of the forbidden step, its member may crash, and then two majorities elect and write. */
    private Trial withSuccessors(int count) {
        Trial trial = upTo(moves.size());
        var leadership = new Leadership(trial, random);
        List<Integer> hearers = leadership.majorityAvoiding(Set.of());
        if (count % 2 == 0) {
            leadership.deliverSince(
                    moves.getLast().id(), packet -> packet.to() == culprit() || hearers.contains(packet.to()));
        }
        if (count % 3 == 2) {
            trial.tryStep(Step.of(Verb.CRASH, culprit()));
        }
        for (Set<Integer> avoided : List.of(count < 3 ? Set.of(culprit()) : Set.<Integer>of(), Set.<Integer>of())) {
            List<Integer> majority = leadership.majorityAvoiding(avoided);
            leadership.electFirstOf(majority);
            leadership.write(majority);
        }
        return trial;
    }

    /** The member that takes the forbidden step. */
    private int culprit() {
        return moves.getLast().step().actor();
    }

    private Trial upTo(int moveCount) {
        return new Trial(lead.cluster().raft(), lead.settings(), false)
                .expecting(knownStalls)
                .take(moves.subList(0, moveCount));
    }
}
