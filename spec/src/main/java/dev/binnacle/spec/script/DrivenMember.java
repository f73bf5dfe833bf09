package dev.binnacle.spec.script;

/** What scripts and random walks need to know of a member. */
public interface DrivenMember {
    int number();

    boolean isLeader();

    /** Whether a write waits for a held disk. */
    boolean hasUnwritten();

    /** A part of the state in the words of the step {@code expect}. */
    String valueOf(String subject);
}
