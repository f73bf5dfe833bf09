package dev.binnacle.raft.core;

import dev.binnacle.raft.RoleName;

/** The allowed changes of role (Raft figure 4, with pre-vote and learners). */
final class RoleTransitions {

    private RoleTransitions() {}

    static boolean isAllowed(RoleName from, RoleName to) {
        return switch (to) {
            case FOLLOWER -> true;
            case LEARNER -> from != RoleName.PRE_CANDIDATE && from != RoleName.CANDIDATE;
            case PRE_CANDIDATE, CANDIDATE -> from != RoleName.LEADER && from != RoleName.LEARNER;
            case LEADER -> from == RoleName.CANDIDATE;
        };
    }
}
