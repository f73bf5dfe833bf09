package dev.binnacle.replication.apply;

import dev.binnacle.statemachine.storage.AppliedState;

/** Follows the applied entries, on the thread of the {@link ApplyAgent}. */
public interface ApplyObserver {
    /** A batch of entries was applied and published, and its requests are answered. */
    void published(AppliedState applied);

    /** A snapshot has replaced the state. {@link #published} follows. */
    default void snapshotInstalled(AppliedState applied) {}
}
