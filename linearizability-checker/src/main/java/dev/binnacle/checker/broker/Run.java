package dev.binnacle.checker.broker;

import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.history.History;
import dev.binnacle.history.Outcome;
import java.util.Arrays;

/** The calls of a history, which are known by their numbers. Time is the position of an event among all events. */
final class Run {
    static final long NEVER = Integer.MAX_VALUE;

    private final History history;
    private final int[] positions; // by event

    Run(History history) {
        this.history = history;
        this.positions = new int[2 * history.size()];
        Arrays.fill(positions, Integer.MAX_VALUE);
        for (int position = 0; position < history.eventCount(); position++) {
            positions[history.event(position)] = position;
        }
    }

    History history() {
        return history;
    }

    long callAt(int call) {
        return positions[History.eventOf(call, false)];
    }

    /** {@link #NEVER} unless the call has succeeded. */
    long returnAt(int call) {
        return isAnswered(call) ? positions[History.eventOf(call, true)] : NEVER;
    }

    /** Whether the first call has succeeded before the second began. */
    boolean precedes(int first, int second) {
        return returnAt(first) < callAt(second);
    }

    boolean isAnswered(int call) {
        return history.shape(call).outcome() == Outcome.OK;
    }

    /** Names the client and the place of a call. */
    String by(int call) {
        return history.clientName(call) + " (" + EventPlace.interval(history, call, false) + ")";
    }
}
