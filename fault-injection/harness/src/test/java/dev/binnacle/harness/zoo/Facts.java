package dev.binnacle.harness.zoo;

import java.util.BitSet;
import java.util.List;

/** The state of a node is a set of facts that only grows. Each value has three, which are bits. */
final class Facts {
    private static final int PER_VALUE = 3;
    private static final int TAKEN = 2;

    private Facts() {}

    static int added(int value) {
        return PER_VALUE * value;
    }

    static int addedAgain(int value) {
        return PER_VALUE * value + 1;
    }

    static int taken(int value) {
        return PER_VALUE * value + TAKEN;
    }

    /** In rising order, and twice if they were added twice. */
    static List<Integer> values(BitSet facts) {
        return facts.stream()
                .filter(fact -> fact % PER_VALUE != TAKEN)
                .mapToObj(fact -> fact / PER_VALUE)
                .toList();
    }

    static List<Integer> untakenValues(BitSet facts) {
        return values(facts).stream().filter(value -> !facts.get(taken(value))).toList();
    }
}
