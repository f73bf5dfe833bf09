package dev.binnacle.harness.cluster;

import java.io.IOException;

/**
 * The faults that keep one running member from its processor. If they overlap, a pause takes precedence, and the member
 * runs freely after the last one.
 */
public interface Suspension {
    /** How much processor time the member gets. */
    enum Mode {
        /** None. */
        PAUSED,
        /** A tenth: it is stopped and continued five times a second. */
        STARVED
    }

    void add(Object fault, Mode mode) throws IOException;

    void remove(Object fault) throws IOException;

    Verification verifyAdded() throws IOException;

    Verification verifyRemoved() throws IOException;
}
