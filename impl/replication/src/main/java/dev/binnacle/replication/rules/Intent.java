package dev.binnacle.replication.rules;

/** What the flags of a member ask for. The first three are the values of {@code --initial-cluster-state}. */
public enum Intent {
    NEW,
    EXISTING,
    AUTO,
    /** {@code --force-new-cluster} is still to act. */
    FORCE,
    /** A rescue is due, and another member is the survivor. */
    RESCUE,
    /** A rescue is due, and this member is the survivor. */
    SURVIVE
}
