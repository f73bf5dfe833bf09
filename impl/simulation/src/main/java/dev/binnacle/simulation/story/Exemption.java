package dev.binnacle.simulation.story;

import dev.binnacle.simulation.story.Story.Step;
import dev.binnacle.simulation.story.Story.Verb;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The cases in which the manual does not promise that later writes stay. A test compares them with its tables. In a
 * story of such a case, the judge counts only the writes after all members have met.
 */
public enum Exemption {
    TWO_MAJORITIES("The voters of two snapshots differ so much that each has a majority without the other."),
    /** The judge allows only the first half of it: it ignores reads until the first write is acknowledged. */
    RUNNING_LEADER("A leader runs through the event."),
    NO_MARKS("A leader is restored with its memory, a member runs a release without marks, or both of two members lack"
            + " them."),
    /** No story has it, because the client of the stories reads only linearizably. */
    EARLY_READ("A member serves before it has met the other history."),
    NO_WITNESS("A loss that no running member can know of.");

    private final String sentence;

    Exemption(String sentence) {
        this.sentence = sentence;
    }

    /** As the manual has it. */
    public String sentence() {
        return sentence;
    }

    /** The case that allows this story to lose writes, if there is one. */
    public static Optional<Exemption> of(Story story) {
        int grownCount = 0; // since the first snapshot
        boolean hasSnapshot = false;
        boolean haveAllMet = true;
        boolean isBack = false;
        boolean hasRunSince = false;
        Set<Integer> forgetful = new HashSet<>();
        for (Step step : story.steps()) {
            hasSnapshot |= step.verb() == Verb.SNAPSHOT;
            grownCount += hasSnapshot && step.verb() == Verb.GROW ? 1 : 0;
            isBack |= step.verb() == Verb.BACK;
            haveAllMet = step.verb() != Verb.RESTORE && (haveAllMet || step.verb() == Verb.SERVE);
            hasRunSince |= isBack && (step.verb() == Verb.RUN || step.verb() == Verb.SERVE);
            if (step.verb() == Verb.FORGET) {
                forgetful.addAll(step.members());
            }
            if (step.verb() == Verb.BACK && grownCount > 1) {
                return Optional.of(TWO_MAJORITIES);
            } else if (step.verb() == Verb.EMPTY && !haveAllMet && story.state().equals("new")) {
                return Optional.of(NO_WITNESS); // with auto, a member waits for the answers of all
            } else if (step.verb() == Verb.FORGET && hasRunSince && forgetful.size() > 1) {
                return Optional.of(NO_MARKS);
            }
        }
        return Optional.empty();
    }
}
