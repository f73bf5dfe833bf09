package dev.binnacle.simulation.story;

import dev.binnacle.simulation.story.Story.Step;
import dev.binnacle.simulation.story.Story.Verb;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The cases in which the manual does not promise that later writes stay. A test compares them with its table. From the
 * step at which such a case arises until all members have met, the judge excuses the loss of a write that not every
 * member had. It excuses nothing else.
 */
public enum Exemption {
    /** The voters of two snapshots differ so much that each has a majority without the other. */
    TWO_MAJORITIES,
    /** A leader runs while disks go back. The judge only ignores reads until the next write is acknowledged. */
    RUNNING_LEADER,
    /** Two members have lost their marks after their logs may have diverged. */
    NO_MARKS,
    /** No story has this case, because the client of the stories reads only linearizably. */
    EARLY_READ,
    /** An emptied founder with the state new starts beside one that has never run. In a story all founders have met. */
    NO_WITNESS,
    /**
     * An emptied member lists only itself, and no peer reaches it. The judge ignores its answers until it knows its
     * peers, and fails if it then has given up a write by itself.
     */
    OWN_CLUSTER;

    /** The case that allows this story to lose writes, if there is one. */
    public static Optional<Exemption> of(Story story) {
        return after(story, story.steps().size());
    }

    /** The same for the first steps of the story. */
    static Optional<Exemption> after(Story story, int stepCount) {
        List<Step> steps = story.steps().subList(0, stepCount);
        if (hasTwoMajorities(story.memberCount(), steps)) {
            return Optional.of(TWO_MAJORITIES);
        }
        return hasNoMarks(steps) ? Optional.of(NO_MARKS) : Optional.empty();
    }

    /** The members that go back are a majority of the first snapshot, and the others are a majority of today. */
    private static boolean hasTwoMajorities(int firstCount, List<Step> steps) {
        int count = firstCount;
        int snapshotCount = 0;
        for (Step step : steps) {
            count += step.verb() == Verb.GROW ? 1 : 0;
            snapshotCount = snapshotCount == 0 && step.verb() == Verb.SNAPSHOT ? count : snapshotCount;
            int stayingCount = Collections.frequency(step.words(), "--");
            if (step.verb() == Verb.BACK && 2 * (count - stayingCount) > snapshotCount && 2 * stayingCount > count) {
                return true;
            }
        }
        return false;
    }

    /**
     * Some members have run without one that came back from a later moment, and each side has a member without marks.
     */
    private static boolean hasNoMarks(List<Step> steps) {
        List<String> moments = List.of();
        Set<Integer> firstToRun = new HashSet<>();
        Set<Integer> forgetful = new HashSet<>();
        for (Step step : steps) {
            if (step.verb() == Verb.BACK) {
                moments = step.words();
                firstToRun.clear();
            } else if (runs(step) && !moments.isEmpty() && firstToRun.isEmpty()) {
                firstToRun.addAll(step.members());
            } else if (step.verb() == Verb.FORGET) {
                forgetful.addAll(step.members());
                if (!Collections.disjoint(step.members(), firstToRun) && isAnyAhead(forgetful, firstToRun, moments)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isAnyAhead(Set<Integer> members, Set<Integer> others, List<String> moments) {
        return members.stream()
                .anyMatch(member -> others.stream()
                        .allMatch(other -> moments.get(member - 1).compareTo(moments.get(other - 1)) > 0));
    }

    private static boolean runs(Step step) {
        return step.verb() == Verb.RUN || step.verb() == Verb.SERVE || step.verb() == Verb.IDLE;
    }
}
