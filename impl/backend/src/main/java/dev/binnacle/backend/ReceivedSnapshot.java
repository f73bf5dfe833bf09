package dev.binnacle.backend;

import dev.binnacle.backend.file.AppliedPosition;

/** A complete database from the leader, which can replace that of the backend whose receiver has built it. */
public interface ReceivedSnapshot {
    /** Log position of its state. */
    AppliedPosition applied();
}
