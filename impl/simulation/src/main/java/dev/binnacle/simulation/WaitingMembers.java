package dev.binnacle.simulation;

import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.Machine;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/** Says who waits for whom in a cluster that makes no progress, and what has become of those that are awaited. */
record WaitingMembers(SimulatedCluster cluster) {
    /** One for each member, and for each former member that one of them still counts. */
    String sentences() {
        Set<Machine> members = cluster.members().keySet();
        Set<Machine> named = new LinkedHashSet<>(members.isEmpty() ? cluster.machines() : members);
        List<Integer> counted = members.stream()
                .flatMap(machine -> machine.raftStatus().stream())
                .flatMap(status -> status.membership().voters().stream())
                .map(this::numberOf)
                .toList();
        cluster.machines().stream()
                .filter(machine -> counted.contains(machine.number()))
                .forEach(named::add);
        return named.stream()
                .map(machine -> "m" + machine.number() + " "
                        + (members.isEmpty() || members.contains(machine) ? "" : "was removed from the cluster, and ")
                        + machine.raftStatus()
                                .map(status -> stateOf(machine, status))
                                .orElseGet(() -> absenceOf(machine))
                        + ".")
                .collect(Collectors.joining(" "));
    }

    private static String absenceOf(Machine machine) {
        String state = machine.isRetired() ? "has ended for good" : machine.isDown() ? "is down" : "has not joined yet";
        return machine.hindrance().isEmpty() ? state : state + " (" + machine.hindrance() + ")";
    }

    private String stateOf(Machine machine, RaftStatus status) {
        long term = status.hardState().term();
        List<Long> others = status.membership().voters().stream()
                .filter(id -> numberOf(id) != machine.number())
                .toList();
        if (status.role() == RoleName.LEADER) {
            return "leads term " + term + ", and " + waitOfLeader(machine, status, others);
        } else if (status.role() == RoleName.CANDIDATE || status.role() == RoleName.PRE_CANDIDATE) {
            return "campaigns in term " + term + ", and waits for "
                    + (others.isEmpty()
                            ? "its disk"
                            : (others.size() == 1 ? "the vote of " : "votes from ") + namesOf(others))
                    + ", because its voters are " + namesOf(status.membership().voters()) + " as of entry "
                    + status.positions().commitIndex() + ", the last that it knows to be committed";
        } else if (status.leaderId() == 0) {
            return "knows no leader in term " + term + ", and waits for "
                    + (others.isEmpty() ? "one" : "one among " + namesOf(others));
        }
        return "follows m" + numberOf(status.leaderId()) + " in term " + term + ", and "
                + waitOfFollower(machine, status);
    }

    private String waitOfLeader(Machine machine, RaftStatus status, List<Long> otherVoters) {
        long lastIndex = status.positions().lastIndex();
        LongPredicate lags = id -> status.matchIndexes().getOrDefault(id, 0L) < lastIndex;
        if (status.positions().commitIndex() < lastIndex) {
            List<Long> lagging = otherVoters.stream().filter(lags::test).toList();
            return "waits for " + (lagging.isEmpty() ? "its disk" : namesOf(lagging)) + " to store entry " + lastIndex
                    + ", which it cannot commit";
        }
        List<Long> lagging =
                status.matchIndexes().keySet().stream().filter(lags::test).toList();
        return lagging.isEmpty()
                ? waitForStore(machine, status)
                : "waits for " + namesOf(lagging) + " to store entry " + lastIndex + ", which is committed";
    }

    private String waitOfFollower(Machine machine, RaftStatus status) {
        long committed = cluster.context().state().appliedIndex();
        return status.positions().commitIndex() < committed
                ? "waits for it to send entry " + (status.positions().commitIndex() + 1) + " as committed"
                : waitForStore(machine, status);
    }

    private static String waitForStore(Machine machine, RaftStatus status) {
        long commitIndex = status.positions().commitIndex();
        return machine.appliedIndex() < commitIndex
                ? "waits for its own store to apply entry " + commitIndex
                : "has applied all entries up to " + commitIndex;
    }

    private int numberOf(long serverId) {
        return cluster.context().timeline().numberOf(serverId);
    }

    private String namesOf(List<Long> serverIds) {
        List<String> names = new ArrayList<>(serverIds.stream()
                .map(this::numberOf)
                .sorted()
                .map(number -> number == 0 ? "a member that has never started" : "m" + number)
                .toList());
        String last = names.isEmpty() ? "none" : names.removeLast();
        return names.isEmpty() ? last : String.join(", ", names) + " and " + last;
    }
}
