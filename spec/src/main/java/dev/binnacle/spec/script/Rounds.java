package dev.binnacle.spec.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What has happened in each round of a recovery, from which the part that repeats is found. */
final class Rounds {
    private static final int PERIOD_MAX = 200;
    private static final int REPETITION_COUNT_MIN = 3;

    private final List<Object> shapes = new ArrayList<>();
    private final List<Integer> endEvents = new ArrayList<>();

    /** @param shape is equal for rounds that differ only in terms and in the numbers of messages */
    void add(Object shape, int endEvent) {
        shapes.add(shape);
        endEvents.add(endEvent);
    }

    int count() {
        return shapes.size();
    }

    /** The second time of the shortest sequence of rounds that fills the later half of all rounds. */
    Optional<Stall.Repetition> repetition() {
        for (int period = 1; period <= PERIOD_MAX; period++) {
            int first = shapes.size() - period;
            while (first > 0 && shapes.get(first - 1).equals(shapes.get(first - 1 + period))) {
                first--;
            }
            if (first >= 0 && shapes.size() - first >= Math.max(REPETITION_COUNT_MIN * period, shapes.size() / 2)) {
                return Optional.of(
                        new Stall.Repetition(endEvents.get(first + period - 1), endEvents.get(first + 2 * period - 1)));
            }
        }
        return Optional.empty();
    }
}
