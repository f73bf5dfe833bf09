package dev.binnacle.raft.core;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RoleName;

/**
 * A member without a vote (thesis §4.2.1). It replicates the log and never campaigns. A member that is not yet, or no
 * longer, in the membership also has this role.
 */
final class Learner extends PassiveRole {
    Learner(RaftNode node) {
        super(node);
    }

    @Override
    RoleName name() {
        return RoleName.LEARNER;
    }

    @Override
    void onElectionTimeout() {
        node.electionTimer().restart();
        if (node.leaderId() != HardState.NONE) {
            node.becomeFollower(node.term(), HardState.NONE, "no leader heard in time");
        }
    }

    @Override
    void onMembershipChanged() {
        if (node.isVoter()) {
            node.becomeFollower(node.term(), node.leaderId(), "became a voter");
        }
    }

    @Override
    public void onTimeoutNow(Message.TimeoutNow message) {}
}
