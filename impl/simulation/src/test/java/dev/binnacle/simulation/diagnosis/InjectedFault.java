package dev.binnacle.simulation.diagnosis;

import dev.binnacle.diagnosis.FindingKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is really wrong with a cluster.
 *
 * @param kind of the finding that must come first; null if nothing is wrong
 * @param members that have the fault
 * @param links that have the fault, each as its two members
 */
record InjectedFault(FindingKind kind, Set<Integer> members, Set<Set<Integer>> links) {
    static final InjectedFault NONE = new InjectedFault(null, Set.of(), Set.of());

    static InjectedFault ofMembers(FindingKind kind, List<Integer> members) {
        return new InjectedFault(kind, Set.copyOf(members), Set.of());
    }

    /** A member counts as faulty if all its links are. */
    static InjectedFault ofLinks(FindingKind kind, int member, List<Integer> peers) {
        return new InjectedFault(
                kind,
                peers.size() > 1 ? Set.of(member) : Set.of(),
                peers.stream().map(peer -> Set.of(member, peer)).collect(Collectors.toSet()));
    }
}
