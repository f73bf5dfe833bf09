package dev.binnacle.statemachine.storage;

/** A complete database from the leader, which can replace that of the backend whose receiver has built it. */
public interface ReceivedSnapshot {
    /** Log position of its state. */
    LogPosition applied();
}
