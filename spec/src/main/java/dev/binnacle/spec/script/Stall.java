package dev.binnacle.spec.script;

import java.util.Optional;

/**
 * How a cluster has failed to make progress without faults.
 *
 * @param detail what the members lack at the end
 * @param repetition the rounds that then repeat, if there are such
 */
public record Stall(Symptom symptom, String detail, Optional<Repetition> repetition) {
    public enum Symptom {
        NO_LEADER("No leader is elected"),
        NO_COMMIT("A new write is never committed"),
        NO_CATCH_UP("A member never catches up"),
        NO_APPLY("A member never applies a committed write"),
        NO_ANSWER("A read is never answered"),

        /** A Raft may also let such a read fail, so its author can accept this. */
        NO_REPETITION("A leader never completes a read whose messages were lost"),

        /** The messages may end later, so this decides nothing. */
        STORM("The messages do not end");

        private final String words;

        Symptom(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /** The recorded events from {@code firstEvent} to before {@code endEvent} happen again and again. */
    public record Repetition(int firstEvent, int endEvent) {}

    boolean isUndecided() {
        return symptom == Symptom.STORM;
    }

    String sentence() {
        return symptom.words() + ": " + detail;
    }
}
