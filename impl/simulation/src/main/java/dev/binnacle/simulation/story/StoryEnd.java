package dev.binnacle.simulation.story;

import dev.binnacle.simulation.machine.OperatedMachine;
import dev.binnacle.simulation.story.Story.Verb;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Judges the end of a story, in which all members run. ServesOrSaysWhy: exactly those members wait of which the story
 * says so, and they name the cause that it gives. The remedy that they name must then make all members serve.
 */
final class StoryEnd {
    private static final String PROPERTY = "ServesOrSaysWhy";

    /** A member that has not served by then is taken to wait, if it names a cause that fits. */
    private static final int FIRST_LOOK_MS = 12_000;

    private final Story story;
    private final StoryCluster cluster;
    private final StoryProcedures operator;

    StoryEnd(Story story, StoryCluster cluster, StoryProcedures operator) {
        this.story = story;
        this.cluster = cluster;
        this.operator = operator;
    }

    /**
     * Returns why each member has waited that did not serve without the operator.
     *
     * @param expected the endings that may occur; empty if faults may have changed the course of the story, or if the
     * story does not say
     */
    SortedMap<Integer, Cause> judge(List<SortedMap<Integer, Cause>> expected) {
        SortedMap<Integer, Cause> waits = awaitEnd(expected);
        if (!waits.isEmpty()) {
            carryOutRemedy(waits);
            // The addition of an emptied member may be among the lost writes. The member then asks to be added again.
            SortedMap<Integer, Cause> rest = awaitEnd(List.of());
            if (rest.values().stream().anyMatch(cause -> cause != Cause.NOT_LISTED)) {
                throw new InvariantViolation(PROPERTY, "the remedy has not worked: " + cluster.hindrances());
            } else if (!rest.isEmpty()) {
                carryOutRemedy(rest);
            }
        }
        // The first member to serve must have the later writes too.
        cluster.requireService(cluster.members(), waits.isEmpty() ? "a second time" : "after the remedy");
        return waits;
    }

    private SortedMap<Integer, Cause> awaitEnd(List<SortedMap<Integer, Cause>> expected) {
        Optional<SortedMap<Integer, Cause>> waits = Optional.empty();
        for (int limitMs : new int[] {FIRST_LOOK_MS, StoryCluster.PROGRESS_MS_MAX - FIRST_LOOK_MS}) {
            waits = trueCausesOf(cluster.awaitService(cluster.members(), limitMs));
            if (waits.isPresent() && (expected.isEmpty() || expected.contains(waits.get()))) {
                return waits.get();
            }
        }
        String finding = waits.map(found -> found.isEmpty() ? "all members serve" : "these members wait: " + found)
                .map(end -> "the story says another end, but " + end)
                .orElse("not every member serves or names a true cause");
        throw new InvariantViolation(PROPERTY, finding + ": " + cluster.hindrances());
    }

    /** Returns nothing if a cause is unknown or false, or if no member names a remedy. */
    private Optional<SortedMap<Integer, Cause>> trueCausesOf(List<OperatedMachine> waiting) {
        boolean doOthersServe = waiting.size() < cluster.members().size();
        SortedMap<Integer, Cause> waits = new TreeMap<>();
        for (OperatedMachine machine : waiting) {
            Cause.of(machine.hindrance())
                    .filter(cause -> cause.canBeTrue(story, doOthersServe) || refusesLostMember(machine, waiting))
                    .ifPresent(cause -> waits.put(machine.number(), cause));
        }
        boolean hasRemedy = waiting.isEmpty() || waits.values().stream().anyMatch(Cause::namesRemedy);
        return waits.size() == waiting.size() && hasRemedy ? Optional.of(waits) : Optional.empty();
    }

    /**
     * Whether a member refuses a peer for a loss of data that a waiting member confirms. After disks have gone back, a
     * crash can make such a peer start with files that the cluster has already replaced.
     */
    private boolean refusesLostMember(OperatedMachine machine, List<OperatedMachine> waiting) {
        return story.has(Verb.BACK)
                && machine.hindrance().contains("is refused, because it has lost its data")
                && waiting.stream()
                        .anyMatch(other -> Cause.of(other.hindrance()).equals(Optional.of(Cause.NO_MAJORITY)));
    }

    private void carryOutRemedy(Map<Integer, Cause> waits) {
        List<OperatedMachine> serving = new ArrayList<>(cluster.members());
        serving.removeIf(machine -> waits.containsKey(machine.number()));
        // A member that was restored without its URLs can add no other, so the operator restores all.
        if (!serving.isEmpty() && !story.text().contains("restore ddd")) {
            // All of them stop first, so that no member of another cluster is the peer of an emptied one.
            waits.keySet().forEach(number -> operator.wipe(cluster.machine(number)));
            waits.forEach((number, cause) -> {
                if (cause == Cause.NOT_LISTED || cause == Cause.REPLACED) {
                    operator.addAgain(cluster.machine(number), serving.get(0));
                }
                if (cause == Cause.REPLACED) { // a store of one needs each added voter for the next addition
                    serving.add(cluster.machine(number));
                    cluster.runOnly(serving);
                    cluster.requireService(serving, "after an addition");
                }
            });
        } else if (waits.containsValue(Cause.OUTDATED_SURVIVOR)) {
            operator.rescueNamed(cluster.members());
        } else if (waits.containsValue(Cause.LATER_BACKUP)) {
            cluster.runOnly(List.of());
            cluster.members().forEach(OperatedMachine::giveUpBackedUpKeys);
        } else if (story.has(Verb.ISOLATE) && waits.containsValue(Cause.OWN_CLUSTER)) {
            cluster.runOnly(List.of()); // the former members stay off, and the survivor still has its flag
        } else if (story.has(Verb.RESTORE)
                && Stream.of(Cause.REFUSED, Cause.OTHER_RESTORE, Cause.TWO_CLUSTERS, Cause.OWN_CLUSTER)
                        .anyMatch(waits::containsValue)) {
            operator.restoreAll();
        } else {
            operator.rescueNewest();
        }
        cluster.runOnly(cluster.members());
    }
}
