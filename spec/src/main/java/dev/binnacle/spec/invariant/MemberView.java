package dev.binnacle.spec.invariant;

import dev.binnacle.raft.RaftStatus;

/** The state of a member that {@link InvariantChecker} uses. */
public interface MemberView {
    long id();

    RaftStatus status();

    /** The log in memory, according to the member's Persist requests. */
    ReferenceLog referenceLog();

    /** The log that would survive a crash now. */
    LogContents durableLog();
}
