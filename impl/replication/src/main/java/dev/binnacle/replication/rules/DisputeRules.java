package dev.binnacle.replication.rules;

import dev.binnacle.raft.quorum.Quorum;
import java.util.List;

/** Decides what a member does once the leader with a diverged log has confirmed that it serves, and lists it. */
public final class DisputeRules {
    private DisputeRules() {}

    /**
     * With {@link Action#SERVE}, the member serves if its own side has a leader, and otherwise waits.
     *
     * @param voters in this member's log
     * @param supporters the members that have the other log
     * @param hasRemovedSupporter whether this member's log has removed one of them, and so is the later one
     */
    public static Action decide(
            List<Long> voters, List<Long> supporters, boolean hasRemovedSupporter, boolean hasLeader) {
        long remainingCount =
                voters.stream().filter(voter -> !supporters.contains(voter)).count();
        if (voters.isEmpty() || remainingCount >= Quorum.majorityOf(voters.size())) {
            boolean isOutgrown = supporters.size() > remainingCount && !hasRemovedSupporter;
            return hasLeader && isOutgrown ? Action.STOP : Action.SERVE;
        }
        return hasLeader ? Action.SERVE : Action.HEAL;
    }
}
