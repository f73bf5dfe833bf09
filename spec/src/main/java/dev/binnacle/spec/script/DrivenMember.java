package dev.binnacle.spec.script;

import dev.binnacle.raft.RoleName;

/** What scripts and random walks need to know of a member. */
public interface DrivenMember {
    /** How far a member has come. */
    record Position(RoleName role, long term, long commitIndex, long lastIndex, long appliedIndex) {}

    int number();

    Position position();

    /** Whether the member with this number is in the membership that this one uses. */
    default boolean knows(int other) {
        return true;
    }

    boolean isLeader();

    /** Whether a write waits for a held disk. */
    boolean hasUnwritten();

    /** A part of the state in the words of the step {@code expect}. */
    String valueOf(String subject);
}
