package dev.binnacle.harness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which roles a fault has met, if its targets are the library's choice. It must meet a leader and a follower, or each
 * node while no leader is known. A fault of clients need meet only nodes that have clients.
 */
final class Coverage {
    private final Set<String> metNodes = new HashSet<>();
    private boolean hasMetLeader;
    private boolean hasSparedLeader;
    private boolean isComplete;

    /**
     * Puts first the nodes that bring the fault closer to its end.
     *
     * @param eligible the nodes that count, in the order of preference
     * @param leader empty if it is unknown
     * @param prefersLeader which role comes first if both are missing
     */
    List<String> order(List<String> eligible, String leader, boolean prefersLeader) {
        List<String> ordered = new ArrayList<>(eligible);
        if (isComplete) {
            return ordered;
        }
        ordered.sort(Comparator.comparing(metNodes::contains));
        if (ordered.remove(leader)) {
            ordered.add(!hasMetLeader && (hasSparedLeader || prefersLeader) ? 0 : ordered.size(), leader);
        }
        return ordered;
    }

    /** @param eligible as for the choice of this injection */
    void add(Injection injection, List<String> eligible) {
        String leader = injection.leader();
        metNodes.addAll(injection.targets());
        if (leader.isEmpty()) {
            isComplete |= metNodes.containsAll(eligible);
            return;
        }
        hasMetLeader |= injection.hitsLeader();
        hasSparedLeader |= !injection.hitsLeader();
        isComplete |= (hasMetLeader || !eligible.contains(leader))
                && (hasSparedLeader || injection.targets().containsAll(eligible));
    }

    boolean isComplete() {
        return isComplete;
    }
}
